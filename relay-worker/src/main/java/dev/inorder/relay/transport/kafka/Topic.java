package dev.inorder.relay.transport.kafka;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The topic that events go by: one for each producer.
 *
 * @param servers some of the brokers, each as host:port, with commas between
 * @param client what else Kafka's client is told, in its own words
 */
public record Topic(String servers, String name, Map<String, String> client) {

  /**
   * What nobody may tell the client, since an event could then be lost on its way, or unreadable.
   */
  public static final Set<String> FIXED =
      Set.of(
          CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG,
          ProducerConfig.ACKS_CONFIG,
          ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
          ProducerConfig.TRANSACTIONAL_ID_CONFIG,
          ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
          ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
          ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
          ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
          ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
          ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG);

  /** A relay has seconds for what it claimed, and asks again by itself. */
  private static final int LONGEST_WAIT_MS = 4_000;

  /** Whose relay was killed goes on with another after so long, as with a claim. */
  private static final int SESSION_MS = 10_000;

  /** The client's default is 50 MiB from each broker. */
  private static final int FETCH_BYTES = 4 * 1024 * 1024;

  /** Bounds a poll of compressed records, which the fetch size does not: 8 MiB of events. */
  static final int POLL_RECORDS = 32;

  private static final Pattern SECRET =
      Pattern.compile("(?i)password|secret|jaas|\\.key=|://[^,]*[@?]");

  /** Why Kafka's client cannot work with these settings, as far as that shows without a broker. */
  public Optional<String> fault() {
    try {
      var writer = new ProducerConfig(toWrite());
      var unused = new ConsumerConfig(toRead());
      var codec = writer.getString(ProducerConfig.COMPRESSION_TYPE_CONFIG);
      return Set.of("none", "gzip").contains(codec)
          ? jaasFault(writer)
          : Optional.of("compression.type=%s is not supported; use gzip or none".formatted(codec));
    } catch (KafkaException e) {
      return Optional.of(redact(String.valueOf(e.getMessage())));
    }
  }

  /** The parser's own messages quote parts of the entry, such as half a password. */
  private static Optional<String> jaasFault(ProducerConfig config) {
    try {
      if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) != null
          && config
              .getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
              .toUpperCase(Locale.ROOT)
              .startsWith("SASL")) {
        JaasContext.loadClientContext(config.values());
      }
      return Optional.empty();
    } catch (IllegalArgumentException | KafkaException e) {
      return Optional.of(
          "sasl.jaas.config must be one entry with an allowed login module, like: MODULE required username=\"...\" password=\"...\";");
    }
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
    return text.replaceAll("\\p{Cc}", "?");
  }

  @Override
  public String toString() {
    return name + " at " + servers;
  }

  Map<String, Object> toProbe() {
    Map<String, Object> settings = new HashMap<>(client);
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
    settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, LONGEST_WAIT_MS);
    settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_WAIT_MS);
    return settings;
  }

  /** The names of all settings that Kafka's client knows. */
  public static Set<String> settingNames() {
    var names = new HashSet<>(ProducerConfig.configNames());
    names.addAll(ConsumerConfig.configNames());
    return names;
  }

  /** Whether a setting in {@link #FIXED} is given with another value than the relay's. */
  public boolean overrides(String setting) {
    var all =
        ProducerConfig.configNames().contains(setting)
            ? new Topic(servers, name, Map.of()).toWrite()
            : toRead();
    var own = all.get(setting);
    return client.containsKey(setting)
        && (own == null
            || !(own instanceof Class<?> type ? type.getName() : own.toString())
                .equalsIgnoreCase(client.get(setting)));
  }

  Map<String, Object> toWrite() {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, LONGEST_WAIT_MS);
    // What goes together is handed over together, and waited for.
    settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    settings.putAll(client);
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    return settings;
  }

  Map<String, Object> toRead() {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, name);
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
    settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS);
    // With the consumer protocol the broker sets the session timeout, and the client refuses one.
    if (!"consumer".equalsIgnoreCase(client.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG))) {
      settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_MS);
    }
    settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, LONGEST_WAIT_MS);
    settings.putAll(client);
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, servers);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    return settings;
  }
}
