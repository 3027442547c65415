package dev.inorder.libraries.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class ParcelPublisher {
  private final KafkaTemplate<String, String> kafka;

  ParcelPublisher(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @InorderHandler(subscription = "kafka", kinds = "parcel.*", external = true)
  void publish(ReceivedEvent event) throws Exception {
    var record = new ProducerRecord<>("parcels", event.flowId(), event.payload());
    var headers =
        Map.of(
            "id", event.eventId(),
            "content-type", "application/json",
            "ce_specversion", "1.0",
            "ce_id", event.eventId(),
            "ce_source", "/" + event.source() + "/" + URLEncoder.encode(event.flowId(), UTF_8),
            "ce_type", event.kind(),
            "ce_sequence", String.format(Locale.ROOT, "%016d", event.seq()),
            "ce_time", Objects.requireNonNullElse(event.committedAt(), Instant.EPOCH).toString());
    headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
    if (event.replayedAt() != null) {
      record.headers().add("ce_replayedat", event.replayedAt().toString().getBytes(UTF_8));
      record.headers().add("ce_ishistory", String.valueOf(event.isHistory()).getBytes(UTF_8));
    }
    kafka.send(record).get(10, TimeUnit.SECONDS);
  }
}
