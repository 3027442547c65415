package dev.inorder.kafka;

import static org.apache.kafka.clients.CommonClientConfigs.GROUP_ID_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.HEARTBEAT_INTERVAL_MS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SESSION_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.consumer.ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BATCH_SIZE_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.BUFFER_MEMORY_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_BLOCK_MS_CONFIG;
import static org.apache.kafka.clients.producer.ProducerConfig.MAX_REQUEST_SIZE_CONFIG;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * Finds the values that Kafka's {@code ConfigDef} accepts, but that fail when a client is opened or
 * at its first record. Opening a client to find them would contact the brokers.
 */
public final class ClientCheck {
  private static final String ALLOCATION = "buffer.memory.allocation.strategy";
  private static final int SMALLEST_INCREMENTAL_BATCH = 16_384;

  private ClientCheck() {}

  static void ofProducer(ProducerConfig config) {
    var codec = config.getString(ProducerConfig.COMPRESSION_TYPE_CONFIG);
    if (!Set.of("none", "gzip").contains(codec)) {
      throw new Unusable("sets compression.type=%s; use gzip or none", codec);
    }
    for (var name :
        List.of(MAX_BLOCK_MS_CONFIG, REQUEST_TIMEOUT_MS_CONFIG, MAX_REQUEST_SIZE_CONFIG)) {
      if (number(config, name) == 0) {
        throw new Unusable("sets %s=0, so that no record could be written", name);
      }
    }
    long delivery = number(config, DELIVERY_TIMEOUT_MS_CONFIG);
    long request = number(config, REQUEST_TIMEOUT_MS_CONFIG);
    long linger = number(config, ProducerConfig.LINGER_MS_CONFIG);
    if (config.originals().containsKey(DELIVERY_TIMEOUT_MS_CONFIG)
        && delivery < Math.min((double) linger + request, Integer.MAX_VALUE)) {
      throw new Unusable(
          "sets delivery.timeout.ms=%d, but it must be at least linger.ms (%d) plus request.timeout.ms (%d)",
          delivery, linger, request);
    }
    checkBuffer(config);
    requireClasses(config, METRIC_REPORTER_CLASSES_CONFIG, MetricsReporter.class);
  }

  /** Checks a producer whose service has its own defaults for the two sizes. */
  public static void ofBuffer(Brokers brokers, int batchBytes, int bufferBytes) {
    var settings = brokers.toWrite();
    settings.putIfAbsent(BATCH_SIZE_CONFIG, batchBytes);
    settings.putIfAbsent(BUFFER_MEMORY_CONFIG, bufferBytes);
    checkBuffer(new ProducerConfig(settings));
  }

  public static void ofConsumer(Map<String, Object> settings) {
    var config = new ConsumerConfig(settings);
    if (config.getString(GROUP_ID_CONFIG).isEmpty()) {
      throw new Unusable("sets an empty group.id; remove it");
    }
    if (!config.getString(ConsumerConfig.GROUP_PROTOCOL_CONFIG).equalsIgnoreCase("classic")) {
      return;
    }
    long heartbeat = number(config, HEARTBEAT_INTERVAL_MS_CONFIG);
    long session = number(config, SESSION_TIMEOUT_MS_CONFIG);
    if (heartbeat >= session) {
      throw new Unusable(
          "needs a heartbeat.interval.ms (%d) below session.timeout.ms (%d)", heartbeat, session);
    }
    if (config.getList(PARTITION_ASSIGNMENT_STRATEGY_CONFIG).isEmpty()) {
      throw new Unusable("sets an empty %s; remove it", PARTITION_ASSIGNMENT_STRATEGY_CONFIG);
    }
    requireClasses(config, PARTITION_ASSIGNMENT_STRATEGY_CONFIG, ConsumerPartitionAssignor.class);
  }

  private static void checkBuffer(ProducerConfig config) {
    long batch = number(config, BATCH_SIZE_CONFIG);
    long buffer = number(config, BUFFER_MEMORY_CONFIG);
    boolean isIncremental =
        config.getString(ALLOCATION).equalsIgnoreCase("incremental")
            && batch >= SMALLEST_INCREMENTAL_BATCH;
    if (isIncremental && !config.getString(ProducerConfig.COMPRESSION_TYPE_CONFIG).equals("none")) {
      throw new Unusable("sets %s=incremental, which rules out compression.type", ALLOCATION);
    }
    if (buffer == 0 || (batch > buffer && !isIncremental)) {
      throw new Unusable("needs a buffer.memory (%d) of at least batch.size (%d)", buffer, batch);
    }
  }

  /** A default may hold classes instead of their names, so only the file's lists are checked. */
  private static void requireClasses(AbstractConfig config, String setting, Class<?> type) {
    if (config.originals().containsKey(setting)) {
      config.getList(setting).forEach(name -> ExtraJars.require(setting, name, type));
    }
  }

  private static long number(AbstractConfig config, String name) {
    return config.values().get(name) instanceof Number number ? number.longValue() : 0;
  }
}
