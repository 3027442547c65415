package dev.inorder.system.refused;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.event.EventReader;
import dev.inorder.fixtures.TestSize;
import dev.inorder.system.api.Served;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sound requests with random changes: each is refused and leaves nothing, or it is taken, and what
 * is kept of it is an event in canonical form. The seed that a failure names repeats it with {@code
 * -Dinorder.seed=}.
 */
@Tag("proof")
class AnyBytesTest {
  private static final ObjectMapper ANOTHER_READER =
      new ObjectMapper(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNumberLength(Integer.MAX_VALUE)
                          .maxNameLength(Integer.MAX_VALUE)
                          .build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

  @TempDir Path folder;

  private interface Attempt {
    /** Returns whether the input was accepted. */
    boolean make(long seed) throws IOException;
  }

  @Test
  void anEventIsReadAsAnyOtherReaderReadsItOrNotAtAll() throws IOException {
    attempt(0, 50_000, AnyBytesTest::read);
    assertThat(read(6932973092226L)).as("a typed kind with an exponent").isTrue();
  }

  @Test
  void theProducerKeepsAnEventOrNothing() throws IOException {
    sendToProducer(0, 400);
  }

  @Test
  void theConsumerKeepsAnEventOrNothing() throws IOException {
    sendToConsumer(0, 400);
  }

  @Test
  void bothKeepEventsOrNothingHoweverOftenOneTries() throws IOException {
    // In a small random sample, the share of accepted inputs could be out of bounds by chance.
    long first = TestSize.of(System.nanoTime(), 50_000L);
    attempt(first, TestSize.of(2_000_000, 100_000), AnyBytesTest::read);
    sendToProducer(first, TestSize.of(10_000, 1_000));
    sendToConsumer(first, TestSize.of(10_000, 1_000));
  }

  private static void attempt(long first, int attempts, Attempt attempt) throws IOException {
    var chosen = Long.getLong("inorder.seed");
    if (chosen != null) {
      attempt.make(chosen);
      return;
    }
    int accepted = 0;
    for (long seed = first; seed < first + attempts; seed++) {
      accepted += attempt.make(seed) ? 1 : 0;
    }
    assertThat(accepted)
        .as("accepted inputs of %d from seed %d", attempts, first)
        .isBetween(attempts / 200, attempts / 2);
  }

  private static boolean read(long seed) throws IOException {
    var text = new Mutation(new Random(seed)).anywhere(Program.CONSUMER.body("B"));
    var bytes = text.getBytes(ISO_8859_1);
    if (EventReader.read(bytes) instanceof EventReader.Reading.Read(var event)) {
      assertThat(
              ANOTHER_READER
                  .readTree(event.body())
                  .equals(AnyBytesTest::byValue, ANOTHER_READER.readTree(bytes)))
          .as("seed %d: %s", seed, text)
          .isTrue();
      assertThat(isCanonical(event.body())).as("seed %d: %s", seed, text).isTrue();
      return true;
    }
    return false;
  }

  /** A mutation can make the kind typed, and then 1e3 is stored as 1000. */
  private static int byValue(JsonNode one, JsonNode other) {
    return one.isNumber() && other.isNumber()
        ? one.decimalValue().compareTo(other.decimalValue())
        : one.toString().compareTo(other.toString());
  }

  private void sendToProducer(long first, int attempts) throws IOException {
    var database = folder.resolve("producer.db");
    try (var producer = Served.producer(database, 1_000_000);
        var rows = EveryRow.of(database)) {
      attempt(first, attempts, seed -> send(seed, Program.PRODUCER, producer, rows));
    }
  }

  private void sendToConsumer(long first, int attempts) throws IOException {
    var database = folder.resolve("consumer.db");
    try (var consumer = Served.consumer(database, 1_000_000);
        var rows = EveryRow.of(database)) {
      attempt(first, attempts, seed -> send(seed, Program.CONSUMER, consumer, rows));
    }
  }

  private static boolean send(long seed, Program program, Served served, EveryRow rows)
      throws IOException {
    var random = new Random(seed);
    var mutation = new Mutation(random);
    var sound = program.write("B" + seed);
    var request = random.nextBoolean() ? mutation.anywhere(sound) : mutation.inTheBody(sound);
    var before = rows.version();

    var answer = RawAnswer.to(served.port(), request);

    var what = "seed %d: %s\n%s".formatted(seed, request, answer.bytes());
    assertThat(answer.statuses()).as(what).allMatch(status -> status.matches("[24]..|501"));
    boolean isAccepted = answer.statuses().stream().anyMatch(status -> status.matches("20[12]"));
    assertThat(!rows.version().equals(before)).as("stored, for " + what).isEqualTo(isAccepted);
    if (isAccepted) {
      assertThat(isCanonical(rows.row(program.lastBody()))).as(what).isTrue();
    }
    return isAccepted;
  }

  private static boolean isCanonical(String body) {
    return EventReader.read(body.getBytes(UTF_8)) instanceof EventReader.Reading.Read(var event)
        && event.body().equals(body);
  }
}
