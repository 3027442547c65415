package dev.inorder.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Redaction;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and checks a file of client settings.
 *
 * @param variable names the file, if there is one
 * @param service what errors call the service
 */
public record KafkaProperties(Settings settings, String variable, String service) {
  /** Stands for the value of a fixed setting that must not be given at all. */
  public static final String UNSET = "(unset)";

  private static final String PROTOCOL = "security.protocol";
  private static final Logger LOG = LoggerFactory.getLogger("inorder");

  /**
   * The brokers with the file's settings.
   *
   * @param fixed the service's own values, which the file may only repeat
   * @param check throws a {@link KafkaException} if the service cannot use the settings
   */
  public Brokers read(String servers, Map<String, String> fixed, Consumer<Brokers> check) {
    if (!settings.has(variable)) {
      return new Brokers(servers, Map.of());
    }
    var file = settings.file(variable, "");
    var brokers = new Brokers(servers, load(file));
    for (var own :
        List.of(brokers.fixed(), Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, UNSET), fixed)) {
      own.forEach((name, value) -> {
        if (!brokers.client().getOrDefault(name, value).equalsIgnoreCase(value)) {
          throw invalid(
              file, "sets %s; remove it, because the %s sets it".formatted(name, service));
        }
      });
    }
    var fault = fault(brokers, check);
    if (fault.isPresent()) {
      throw invalid(file, "cannot be used: " + fault.get());
    }
    checkNames(file, brokers.client());
    return brokers;
  }

  /** Why Kafka's client cannot work with these settings, as far as that shows without a broker. */
  private static Optional<String> fault(Brokers brokers, Consumer<Brokers> check) {
    try {
      var writer = new ProducerConfig(brokers.toWrite());
      check.accept(brokers);
      var codec = writer.getString(ProducerConfig.COMPRESSION_TYPE_CONFIG);
      return Set.of("none", "gzip").contains(codec)
          ? jaasFault(writer)
          : Optional.of("compression.type=%s is not supported; use gzip or none".formatted(codec));
    } catch (KafkaException e) {
      return Optional.of(brokers.redact(String.valueOf(e.getMessage())));
    }
  }

  /** The parser's own messages quote parts of the entry, such as half a password. */
  private static Optional<String> jaasFault(ProducerConfig config) {
    try {
      if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) != null
          && config.getString(PROTOCOL).toUpperCase(Locale.ROOT).startsWith("SASL")) {
        JaasContext.loadClientContext(config.values());
      }
      return Optional.empty();
    } catch (IllegalArgumentException | KafkaException e) {
      return Optional.of(
          "sasl.jaas.config must be one entry with an allowed login module, like: MODULE required username=\"...\" password=\"...\";");
    }
  }

  private Map<String, String> load(Path file) {
    var given = new Properties();
    try {
      // Kafka's own tools read the file as ISO 8859-1.
      given.load(new StringReader(TextFile.read(file, ISO_8859_1)));
    } catch (IOException | IllegalArgumentException e) {
      throw invalid(file, "cannot be read: " + Redaction.of(e.toString()));
    }
    Map<String, String> client = new HashMap<>();
    given.stringPropertyNames().forEach(name -> client.put(name, given.getProperty(name).trim()));
    client.replace(ProducerConfig.ACKS_CONFIG, "-1", "all");
    return client;
  }

  /**
   * Plug-ins have settings of their own, so an unknown name is no error. It may be part of a
   * password, so it is not shown.
   */
  private void checkNames(Path file, Map<String, String> client) {
    var known = new HashSet<>(ProducerConfig.configNames());
    known.addAll(ConsumerConfig.configNames());
    client.forEach((name, value) -> {
      if (known.contains(name)) {
        return;
      }
      boolean meansProtocol =
          letters(name + value).matches(".*securityprotocol(sasl|ssl).*")
              || value.matches("(?i)(SASL_)?SSL|SASL_PLAINTEXT");
      if (meansProtocol && !client.containsKey(PROTOCOL)) {
        throw invalid(file, "misspells " + PROTOCOL + ", so that TLS and SASL would be off");
      }
      known.stream()
          .filter(each -> letters(each).equals(letters(name)))
          .forEach(meant ->
              LOG.warn("{} has a setting that Kafka ignores; did you mean {}?", file, meant));
    });
  }

  private static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }

  private SettingsInvalid invalid(Path file, String why) {
    return settings
        .get(variable, "")
        .fault("is \"%s\", which %s".formatted(Redaction.of(file.toString()), why));
  }
}
