package dev.inorder.relay.transport.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Digest;
import dev.inorder.event.Signature;
import dev.inorder.relay.Events;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** During an upgrade, relays of both versions read each other's records. */
class ReleasedRecordTest {
  /** The key, the value, then one header per line. */
  private static final Path RECORD =
      Path.of("src/test/resources/dev/inorder/relay/transport/kafka/released-record.txt");

  @ParameterizedTest
  @ValueSource(strings = {"released-record.txt", "released-typed-record.txt"})
  void releasedRecordIsReadAndWrittenBackUnchanged(String file) throws IOException {
    var lines = Files.readAllLines(RECORD.resolveSibling(file));
    var released = new ConsumerRecord<>("inorder", 0, 0, lines.get(0), lines.get(1));
    for (var line : lines.subList(2, lines.size())) {
      var header = line.split("=", 2);
      released.headers().add(header[0], header[1].getBytes(UTF_8));
    }

    var written = EventRecord.of(EventRecord.read(released).orElseThrow(), "inorder");

    assertThat(written.key()).isEqualTo(released.key());
    assertThat(written.value()).isEqualTo(released.value());
    assertThat(written.headers()).containsAll(released.headers());
    assertThat(written.headers().lastHeader("committed_at")).isNull();
  }

  @Test
  void commitTimeTravelsInAHeader() {
    var event =
        Events.withTimes(
            Events.step("A", 1),
            Optional.of(Instant.parse("2026-01-02T03:04:05Z")),
            Optional.of(Instant.parse("2026-01-01T00:00:00Z")));
    var written = EventRecord.of(event, "inorder");
    var found = new ConsumerRecord<>("inorder", 0, 0, written.key(), written.value());
    written.headers().forEach(found.headers()::add);

    assertThat(found.headers().lastHeader("committed_at").value())
        .asString(UTF_8)
        .isEqualTo("2026-01-02T03:04:05.000Z");
    assertThat(EventRecord.read(found)).contains(event);
  }

  @Test
  void voidTravelsInTheRecordsValue() throws IOException {
    var body = Files.readAllLines(RECORD).get(1);
    var by = Optional.of(new Signature("anna", "a \"bad\"\none"));
    var found = new ConsumerRecord<>("inorder", 0, 0, "A", DeliveredEvent.write(body, by));
    found.headers().add("digest", Digest.of(body).value().getBytes(UTF_8));

    var read = EventRecord.read(found).orElseThrow();

    assertThat(read.digest()).isEqualTo(Digest.of(body));
    assertThat(DeliveredEvent.read(read.body().getBytes(UTF_8)).voided()).isEqualTo(by);
  }
}
