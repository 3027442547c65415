package dev.inorder.libraries.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.spring.InorderOutbox;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

@Component
class ScanListener {
  private final InorderOutbox outbox;

  ScanListener(InorderOutbox outbox) {
    this.outbox = outbox;
  }

  @KafkaListener(topics = "scans", groupId = "tracking")
  @Transactional
  public void append(ConsumerRecord<String, String> record) {
    var header = record.headers().lastHeader("id");
    var id =
        header == null
            ? record.partition() + ":" + record.offset()
            : new String(header.value(), UTF_8);
    var flow = "parcel:" + Objects.requireNonNull(record.key(), "the record has no key");
    var event = outbox.event(flow, "parcel.scanned", record.value());
    outbox.append(event.withEventId(record.topic() + ":" + id));
  }

  /** Spring's default would skip a record after ten failures, and after some kinds at once. */
  @Bean
  static DefaultErrorHandler retryForever() {
    var log = LoggerFactory.getLogger(ScanListener.class);
    var handler = new DefaultErrorHandler(new FixedBackOff(500, FixedBackOff.UNLIMITED_ATTEMPTS));
    handler.setClassifications(Map.of(), true);
    handler.setRetryListeners((record, e, attempt) ->
        log.error(
            "Attempt {} failed at {}-{}@{}",
            attempt,
            record.topic(),
            record.partition(),
            record.offset(),
            e));
    return handler;
  }
}
