package dev.inorder.kafka;

import static dev.inorder.kafka.SecurityCheck.PROTOCOL;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Redaction;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Reads a file of client settings, and checks it without contacting a broker.
 *
 * @param variable names the file, if there is one
 * @param service what errors call the service
 */
public record KafkaProperties(Settings settings, String variable, String service) {
  /** Stands for the value of a fixed setting that must not be given at all. */
  public static final String UNSET = "(unset)";

  /** Stands for the value of a fixed setting that is left out with a warning. */
  public static final String IGNORED = "(ignored)";

  public static final String UTF_8 = "UTF-8";

  /** Settings that no service may take from a file. The serialiser's are in no list of Kafka's. */
  private static final Map<String, String> FIXED =
      Map.ofEntries(
          Map.entry(ProducerConfig.TRANSACTIONAL_ID_CONFIG, UNSET),
          Map.entry(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, UNSET),
          Map.entry(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, IGNORED),
          Map.entry("serializer.encoding", UTF_8),
          Map.entry("key.serializer.encoding", UTF_8),
          Map.entry("value.serializer.encoding", UTF_8));

  /** Names of librdkafka's, with those of the Java client. */
  private static final Map<String, String> FOREIGN =
      Map.of(
          "ssl.ca.location", "ssl.truststore.location",
          "ssl.certificate.location", "ssl.keystore.location",
          "sasl.mechanisms", "sasl.mechanism");

  /**
   * The brokers with the file's settings. This also prepares the JVM for their login, so any of
   * Kafka's clients can be made from them on any thread.
   *
   * @param fixed the service's own values, which the file may only repeat
   * @param check throws if the service cannot use the settings, as {@link ClientCheck} does
   */
  public Brokers read(String servers, Map<String, String> fixed, Consumer<Brokers> check) {
    if (!settings.has(variable)) {
      return new Brokers(servers, Map.of());
    }
    var file = settings.file(variable, "");
    var setting = settings.get(variable, "");
    var subject = "is \"%s\", which ".formatted(Redaction.of(file.toString()));
    var own = new TreeMap<>(new Brokers(servers, Map.of()).fixed());
    own.putAll(FIXED);
    own.putAll(fixed);
    try {
      var client = load(file);
      if (client.isEmpty()) {
        setting.warn(subject + "has no settings, so Kafka connects without TLS or a login");
      }
      ExtraJars.add(client.getOrDefault(ExtraJars.SETTING, ""), file.resolveSibling(""));
      client.remove(ExtraJars.SETTING);
      List<String> warnings = new ArrayList<>();
      var brokers = new Check(servers, own, check, service).explained(client, warnings::add);
      warnings.forEach(warning -> setting.warn(subject + warning));
      return brokers;
    } catch (Unusable e) {
      throw setting.fault(subject + String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", "?"));
    }
  }

  private static Map<String, String> load(Path file) {
    var given = new Properties();
    try {
      given.load(new StringReader(TextFile.read(file)));
    } catch (IOException | IllegalArgumentException e) {
      throw new Unusable("cannot be read: %s", Redaction.of(e.toString()));
    }
    if (TextFile.isMalformed(given.toString())) {
      throw new Unusable(TextFile.NOT_UTF_8);
    }
    Map<String, String> client = new TreeMap<>();
    given.stringPropertyNames().forEach(name -> client.put(name, given.getProperty(name).trim()));
    return client;
  }

  static boolean isQuoted(String value) {
    return value.matches("(?s)[\"'“‘].*[\"'”’]");
  }

  static Unusable quoted(String name) {
    return new Unusable(
        "has quotes around the value of %s; remove them, because in a properties file they are part of the value",
        name);
  }

  static String letters(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
  }

  /** All checks, for one service. */
  private record Check(
      String servers, Map<String, String> fixed, Consumer<Brokers> ofService, String service) {

    /** A password may really be in quotes, so they are blamed only if they cause the failure. */
    Brokers explained(Map<String, String> client, Consumer<String> warnings) {
      try {
        return run(client, warnings);
      } catch (Unusable e) {
        for (var name : knownNames()) {
          var value = client.getOrDefault(name, "");
          if (isQuoted(value)) {
            var bare = new TreeMap<>(client);
            bare.put(name, value.substring(1, value.length() - 1));
            if (!fault(bare).equals(Optional.ofNullable(e.getMessage()))) {
              throw quoted(name);
            }
          }
        }
        throw e;
      }
    }

    private Optional<String> fault(Map<String, String> client) {
      try {
        run(client, ignored -> {});
        return Optional.empty();
      } catch (Unusable e) {
        return Optional.ofNullable(e.getMessage());
      }
    }

    private Brokers run(Map<String, String> given, Consumer<String> warnings) {
      var client = withoutIgnored(given, warnings);
      checkNames(client, warnings);
      OAuthLogin.addTimeouts(client);
      var resolved = new Brokers(servers, client);
      try {
        resolved = new Brokers(servers, resolve(client));
        var config = new ProducerConfig(resolved.toWrite());
        OAuthLogin.allow(config);
        ofService.accept(resolved);
        ClientCheck.ofProducer(config);
        new SecurityCheck(resolved.client(), config, warnings).run();
        // The port check reads this one. Secrets stay with their providers, which may rotate them.
        client.replace(PROTOCOL, config.getString(PROTOCOL));
        return new Brokers(servers, client);
      } catch (Unusable e) {
        throw e;
      } catch (RuntimeException | LinkageError e) {
        var text = explain(e, resolved);
        for (var each : resolved.client().entrySet()) {
          // Whatever comes from a provider may be a secret, in any setting.
          if (!each.getValue().isEmpty() && !each.getValue().equals(client.get(each.getKey()))) {
            text = text.replace(each.getValue(), "[hidden]");
          }
        }
        throw new Unusable("cannot be used: %s", text);
      }
    }

    /** Refuses another value for a fixed setting, or leaves it out. */
    private Map<String, String> withoutIgnored(
        Map<String, String> given, Consumer<String> warnings) {
      Map<String, String> client = new HashMap<>(given);
      client.replace(ProducerConfig.ACKS_CONFIG, "-1", "all");
      fixed.forEach((name, own) -> {
        var value = client.getOrDefault(name, own);
        if (value.equalsIgnoreCase(own)
            || (own.equals(UNSET) && value.isEmpty())
            || (own.equals(UTF_8) && value.equalsIgnoreCase("UTF8"))) {
          return;
        }
        if (!own.equals(IGNORED)) {
          throw new Unusable("sets %s; remove it, because %s", name, reason(own));
        }
        client.remove(name);
        if (!isDefault(name, value)) {
          warnings.accept("sets %s; the %s ignores it".formatted(name, service));
        }
      });
      return client;
    }

    private static boolean isDefault(String name, String value) {
      return value.isEmpty()
          || Stream.of(ProducerConfig.configDef(), ConsumerConfig.configDef())
              .map(each -> String.valueOf(each.defaultValues().get(name)))
              .anyMatch(value::equalsIgnoreCase);
    }

    private String reason(String own) {
      return switch (own) {
        case UNSET -> "it could change, lose or reorder records";
        case UTF_8 -> "records are always UTF-8";
        default -> "the %s sets it".formatted(service);
      };
    }

    /** The settings with the values of their config providers. */
    private static Map<String, String> resolve(Map<String, String> client) {
      return new AbstractConfig(new ConfigDef(), client, false).originalsStrings();
    }

    private static String explain(Throwable failure, Brokers brokers) {
      var text =
          brokers.redact(
              Brokers.causes(failure)
                  .filter(cause -> !String.valueOf(cause.getCause()).equals(cause.getMessage()))
                  .map(cause -> String.valueOf(cause instanceof Error ? cause : cause.getMessage()))
                  .collect(Collectors.joining(": ")));
      if (text.contains("oauthbearer.secured.OAuthBearerLoginCallbackHandler")) {
        return text + " Since Kafka 4, its name has no \".secured\".";
      }
      return text.matches(".*(could not be found|Could not load|NoClassDefFoundError).*")
          ? text.replaceFirst("\\.?$", "; " + ExtraJars.ADVICE)
          : text;
    }

    /**
     * Plug-ins have settings of their own, so an unknown name is no error. It may be part of a
     * password, so it is not shown.
     */
    private static void checkNames(Map<String, String> client, Consumer<String> warnings) {
      var known = knownNames();
      client.forEach((name, value) -> {
        if (known.contains(name)) {
          return;
        }
        boolean meansProtocol =
            letters(name + value).matches(".*securityprotocol(sasl|ssl).*")
                || value.matches("(?i)(SASL_)?SSL|SASL_PLAINTEXT");
        if (meansProtocol && !client.containsKey(PROTOCOL)) {
          throw new Unusable(
              "misspells %s, so that TLS and SASL would be off; write that name exactly and without a prefix, in a line of the form name=value",
              PROTOCOL);
        }
        known.stream()
            .filter(each -> letters(each).equals(letters(name)) || each.equals(FOREIGN.get(name)))
            .forEach(meant ->
                warnings.accept("has a setting that Kafka ignores; did you mean " + meant + "?"));
      });
    }

    private static List<String> knownNames() {
      var known = new HashSet<>(ProducerConfig.configNames());
      known.addAll(ConsumerConfig.configNames());
      known.addAll(FIXED.keySet());
      return known.stream().sorted().toList();
    }
  }
}
