package dev.inorder.relay.transport.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Redaction;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and checks the file that RELAY_KAFKA_PROPERTIES names. */
public final class KafkaProperties {
  private static final String VARIABLE = "RELAY_KAFKA_PROPERTIES";
  private static final String PROTOCOL = "security.protocol";
  private static final Logger LOG = LoggerFactory.getLogger("inorder");

  private KafkaProperties() {}

  /** The topic with the file's client settings, if there is a file. */
  public static Topic topic(String servers, String name, Settings settings) {
    if (!settings.has(VARIABLE)) {
      return new Topic(servers, name, Map.of());
    }
    var file = settings.file(VARIABLE, "");
    var topic = new Topic(servers, name, read(file));
    for (var fixed : Topic.FIXED) {
      if (topic.overrides(fixed)) {
        throw invalid(file, "sets " + fixed + "; remove it, because the relay sets it");
      }
    }
    var fault = topic.fault();
    if (fault.isPresent()) {
      throw invalid(file, "cannot be used: " + fault.get());
    }
    checkNames(file, topic.client());
    return topic;
  }

  private static Map<String, String> read(Path file) {
    var given = new Properties();
    try {
      // Kafka's own tools read the file as ISO 8859-1.
      given.load(new StringReader(TextFile.read(file, ISO_8859_1)));
    } catch (IOException | IllegalArgumentException e) {
      throw invalid(file, "cannot be read: " + Redaction.of(e.toString()));
    }
    Map<String, String> client = new HashMap<>();
    given.stringPropertyNames().forEach(name -> client.put(name, given.getProperty(name).trim()));
    return client;
  }

  /**
   * Plug-ins have settings of their own, so an unknown name is no error. It may be part of a
   * password, so it is not shown.
   */
  private static void checkNames(Path file, Map<String, String> client) {
    var known = Topic.settingNames();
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

  private static SettingsInvalid invalid(Path file, String why) {
    return new SettingsInvalid(
        "%s is \"%s\", which %s".formatted(VARIABLE, Redaction.of(file.toString()), why));
  }
}
