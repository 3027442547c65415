package dev.inorder.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.LoginException;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * How to reach a Kafka cluster.
 *
 * @param servers some of the brokers, each as host:port, with commas between
 * @param client the user's settings for Kafka's client
 */
public record Brokers(String servers, Map<String, String> client) {
  public static final Pattern SERVERS =
      Pattern.compile(
          "%1$s( *, *%1$s)*".formatted("(PLAINTEXT://)?([^\\s,:]+|\\[[\\p{XDigit}:.]+]):\\d+"));

  /** The services retry by themselves, so the client need not wait long for a broker. */
  public static final int LONGEST_WAIT_MS = 4_000;

  private static final Pattern SECRET =
      Pattern.compile("(?i)password|passphrase|secret|jaas|\\.key=|://[^,]*[@?]");

  /** The value of such an option in a JAAS line. */
  private static final Pattern SECRET_OPTION =
      Pattern.compile("(?i)(?:password|secret|token|key)\\w*\\s*=\\s*[\"']([^\"']+)");

  /** What to do about errors that name no setting, by a part of their text. */
  private static final Map<String, String> REMEDIES =
      Map.of(
          "RecordTooLarge", "check max.request.size, and max.message.bytes of topic %s",
          "ClusterAuthorization", "allow the login to write to topic %s",
          "CertPathBuilder", "check ssl.truststore.location");

  /** The settings of a Kafka producer. */
  public Map<String, Object> toWrite() {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, LONGEST_WAIT_MS);
    // Records are handed over in groups, and then waited for.
    settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    settings.putAll(client);
    settings.putAll(fixed());
    return settings;
  }

  /** With other values for these settings, an event could be lost or unreadable. */
  Map<String, String> fixed() {
    return Map.of(
        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
        servers,
        ProducerConfig.ACKS_CONFIG,
        "all",
        ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
        "true",
        ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
        StringSerializer.class.getName(),
        ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
        StringSerializer.class.getName());
  }

  /** Explains a failure of Kafka's client by its root cause, without secrets. */
  public String describe(Throwable failure, String topic) {
    if (isCausedBy(failure, UnknownTopicOrPartitionException.class)) {
      return "topic %s does not exist at %s and auto-creation is off; create it"
          .formatted(topic, servers);
    }
    var cause = redact(rootCause(failure));
    var remedy =
        REMEDIES.entrySet().stream().filter(each -> cause.contains(each.getKey())).findAny();
    return "Kafka at %s: %s%s"
        .formatted(
            servers,
            cause,
            remedy.map(each -> " (" + each.getValue().formatted(topic) + ")").orElse(""));
  }

  private static String rootCause(Throwable failure) {
    var root = causes(failure).reduce((ignored, cause) -> cause).orElse(failure);
    var text = root.getClass().getSimpleName() + ": " + root.getMessage();
    if (!isCausedBy(failure, LoginException.class)) {
      return text;
    }
    // JAAS puts a whole stack trace into its message, with the root cause last.
    var last = text.replaceFirst("(?s).*\nCaused by: ", "").split("\\R\t", 2)[0];
    return "the login failed before it reached a broker, as at a token endpoint: " + last;
  }

  public static boolean isCausedBy(Throwable failure, Class<? extends Exception> kind) {
    return causes(failure).anyMatch(kind::isInstance);
  }

  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
  }

  /** Makes a message of Kafka's client one line without the values that may hold a secret. */
  String redact(String message) {
    var text = message;
    for (var setting : client.entrySet()) {
      if (!setting.getValue().isEmpty()
          && SECRET.matcher(setting.getKey() + "=" + setting.getValue()).find()) {
        text = text.replace(setting.getValue(), "[hidden]");
      }
    }
    var options = SECRET_OPTION.matcher(client.getOrDefault("sasl.jaas.config", ""));
    while (options.find()) {
      text = text.replace(options.group(1), "[hidden]");
    }
    return text.replaceAll("\\p{Cc}", "?");
  }

  @Override
  public String toString() {
    return servers;
  }
}
