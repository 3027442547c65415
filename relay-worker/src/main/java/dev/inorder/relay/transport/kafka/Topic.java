package dev.inorder.relay.transport.kafka;

import dev.inorder.kafka.Brokers;
import dev.inorder.kafka.ClientCheck;
import dev.inorder.kafka.KafkaProperties;
import dev.inorder.kafka.PortCheck;
import dev.inorder.kit.service.Settings;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The topic that events go by: one for each producer. */
public record Topic(Brokers brokers, String name) {

  /** With other values for these settings, a relay could lose an event or fail to read it. */
  private static final Map<String, String> FIXED =
      Map.of(
          ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
          "false",
          ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
          "earliest",
          ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
          StringDeserializer.class.getName(),
          ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
          StringDeserializer.class.getName());

  /**
   * Further settings that could alter a record or move it from its flow's partition. The inbox
   * makes up for the ignored ones, so they need not stop a relay that used to run with them.
   */
  private static final Map<String, String> RULED_OUT =
      Map.ofEntries(
          Map.entry("deserializer.encoding", KafkaProperties.UTF_8),
          Map.entry("key.deserializer.encoding", KafkaProperties.UTF_8),
          Map.entry("value.deserializer.encoding", KafkaProperties.UTF_8),
          Map.entry(ConsumerConfig.CHECK_CRCS_CONFIG, KafkaProperties.IGNORED),
          Map.entry(ProducerConfig.PARTITIONER_CLASS_CONFIG, KafkaProperties.IGNORED),
          Map.entry(ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG, KafkaProperties.IGNORED));

  /** Short, because a new client is opened within the time of a delivery. */
  private static final int PORT_CHECK_MS = 900;

  /** Whose relay was killed goes on with another after so long, as with a claim. */
  private static final int SESSION_MS = 10_000;

  /** The client's default is 50 MiB from each broker. */
  private static final int FETCH_BYTES = 4 * 1024 * 1024;

  /** Bounds a poll of compressed records, which the fetch size does not: 8 MiB of events. */
  static final int POLL_RECORDS = 32;

  /** The topic with the client settings of {@code RELAY_KAFKA_PROPERTIES}. */
  public static Topic from(String servers, String name, Settings settings) {
    var file = new KafkaProperties(settings, "RELAY_KAFKA_PROPERTIES", "relay");
    var fixed = new HashMap<>(FIXED);
    fixed.putAll(RULED_OUT);
    return new Topic(
        file.read(servers, fixed, each -> ClientCheck.ofConsumer(new Topic(each, name).toRead())),
        name);
  }

  /** Returns this topic, unless a client must not connect to its brokers' ports. */
  Topic checked() {
    PortCheck.run(brokers, Math.ceilDiv(PORT_CHECK_MS, brokers.servers().split(",", -1).length));
    return this;
  }

  @Override
  public String toString() {
    return name + " at " + brokers.servers();
  }

  Map<String, Object> toProbe() {
    Map<String, Object> settings = new HashMap<>(brokers.client());
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers.servers());
    settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, Brokers.LONGEST_WAIT_MS);
    settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, Brokers.LONGEST_WAIT_MS);
    return settings;
  }

  Map<String, Object> toRead() {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, name);
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
    settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS);
    // With the consumer protocol the broker sets the session timeout, and the client refuses one.
    if (!"consumer".equalsIgnoreCase(brokers.client().get(ConsumerConfig.GROUP_PROTOCOL_CONFIG))) {
      settings.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_MS);
    }
    settings.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, Brokers.LONGEST_WAIT_MS);
    settings.putAll(brokers.client());
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers.servers());
    settings.putAll(FIXED);
    return settings;
  }
}
