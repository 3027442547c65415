package dev.inorder.libraries.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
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
    record.headers().add("id", event.eventId().getBytes(UTF_8));
    record.headers().add("kind", event.kind().getBytes(UTF_8));
    record.headers().add("seq", Long.toString(event.seq()).getBytes(UTF_8));
    kafka.send(record).get(10, TimeUnit.SECONDS);
  }
}
