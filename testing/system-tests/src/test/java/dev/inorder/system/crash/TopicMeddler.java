package dev.inorder.system.crash;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Does to a topic what operators and other programs do to it. */
final class TopicMeddler implements AutoCloseable {
  private final String topic;
  private final Map<String, Object> servers;
  private final Admin admin;

  TopicMeddler(String broker, String topic) {
    this.topic = topic;
    this.servers = Map.of("bootstrap.servers", broker);
    this.admin = Admin.create(servers);
  }

  /** From now on a flow may go by another partition, beside what is still on its way. */
  void growTo(int partitions) throws Exception {
    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions))).all().get();
  }

  void set(String name, String value) throws Exception {
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
        .all()
        .get();
  }

  /** Writes everything once more, the last first, and something that is no event. */
  void repeatBackwards() throws Exception {
    try (var writer =
        new KafkaProducer<>(servers, new StringSerializer(), new StringSerializer())) {
      for (var found : everything().reversed()) {
        var _ =
            writer.send(
                new ProducerRecord<>(topic, null, found.key(), found.value(), found.headers()));
      }
      var _ = writer.send(new ProducerRecord<>(topic, "somebody else's")).get();
    }
  }

  /** How many records the relays are not done with, as far as they have told the broker. */
  long left() throws Exception {
    var done = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
    long left = 0;
    try (var reader = reader()) {
      var ends = reader.endOffsets(partitions(reader));
      for (var end : ends.entrySet()) {
        var offset = done.get(end.getKey());
        left += end.getValue() - (offset == null ? 0 : offset.offset());
      }
    }
    return left;
  }

  private List<ConsumerRecord<String, String>> everything() {
    List<ConsumerRecord<String, String>> found = new ArrayList<>();
    try (var reader = reader()) {
      var partitions = partitions(reader);
      reader.assign(partitions);
      reader.seekToBeginning(partitions);
      var ends = new HashMap<>(reader.endOffsets(partitions));
      while (ends.entrySet().stream()
          .anyMatch(end -> reader.position(end.getKey()) < end.getValue())) {
        reader.poll(Duration.ofSeconds(1)).forEach(found::add);
      }
    }
    return found;
  }

  private List<TopicPartition> partitions(KafkaConsumer<String, String> reader) {
    return reader.partitionsFor(topic).stream()
        .map(part -> new TopicPartition(topic, part.partition()))
        .toList();
  }

  private KafkaConsumer<String, String> reader() {
    return new KafkaConsumer<>(servers, new StringDeserializer(), new StringDeserializer());
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
