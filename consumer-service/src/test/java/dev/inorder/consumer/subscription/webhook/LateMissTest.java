package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Losses that show only after the events were queued. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class LateMissTest extends SubscriptionFixture {
  private final Engine engine;

  LateMissTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void responseLeftOverOnAnIdleConnectionMakesDoubtfulSuccessesReplayable() throws IOException {
    var second = addSecondSource();
    try (var raw =
        new RawReceiver(
            ServerSocketFactory.getDefault(),
            (number, socket) ->
                RawReceiver.write(socket, number == 3 ? RawReceiver.ERROR : RawReceiver.OK))) {
      subscribe("s", receiver.webhook("").replace(":" + receiver.port(), ":" + raw.port()));
      applyTo(second, logged("A", 1), logged("A", 2), logged("A", 3), logged("A", 4));
      awaitHandled("s");

      RawReceiver.write(raw.connections.getFirst(), RawReceiver.ERROR);

      awaitStatus("s", "/missed", 2);
      var missed = consumer.get("/missed").body();
      assertThat(missed.findValuesAsText("cause")).containsExactly("stray_response");
      assertThat(missed.findValuesAsText("last_seq")).containsExactly("2", "4");
      act("s/replay", ",'missed':true");
      awaitStatus("s", "/missed", 0);
      eventually(() -> assertThat(raw.requests).hasSize(7));
    }
  }

  @Test
  void missedHistoryIsStillHistoryWhenItIsReplayed() throws IOException {
    apply(logged("A", 1), logged("A", 2));
    try (var raw =
        new RawReceiver(
            ServerSocketFactory.getDefault(),
            (number, socket) -> RawReceiver.write(socket, RawReceiver.OK))) {
      subscribe(
          "s",
          "\"from\":\"now\","
              + receiver.webhook("").replace(":" + receiver.port(), ":" + raw.port()));
      act("s/replay", ",'force':true");
      awaitHandled("s");
      RawReceiver.write(raw.connections.getFirst(), RawReceiver.ERROR);
      awaitStatus("s", "/missed", 1);
    }
    subscribe("s", receiver.webhook(""));

    act("s/replay", ",'missed':true");

    awaitHandled("s");
    assertThat(receiver.received())
        .map(each -> each.json().path("is_history").asText())
        .containsExactly("true");
  }

  @Test
  void vanishedSourceIsMissedUntilAcknowledgedWhetherRecreatedOrForgotten() throws IOException {
    var second = addSecondSource();
    subscribe("s", receiver.webhook(""));
    settings.put("CONSUMER_SOURCES", OTHER_SOURCE);
    loseSecondSource();
    assertThat(act("s/acknowledge" + second, "").path("events").asInt()).isEqualTo(1);

    settings.remove("CONSUMER_SOURCES");
    loseSecondSource();
    assertThat(consumer.get("/sources").body().path("sources")).hasSize(1);
    assertThat(act("s/acknowledge", "").path("events").asInt()).isEqualTo(1);
    restart();
    awaitStatus("s", "/missed", 0);
  }

  private void loseSecondSource() throws IOException {
    consumer.close();
    if (engine == Engine.POSTGRES) {
      var tables = consumer.tables().beside(OTHER_SOURCE);
      tables.change(
          "DROP SCHEMA %s CASCADE".formatted(tables.rows("SELECT current_schema()").getFirst()));
    } else {
      for (var suffix : List.of("", "-wal", "-shm", ".lock")) {
        Files.deleteIfExists(Path.of(settings.get("CONSUMER_DB") + "." + OTHER_SOURCE + suffix));
      }
    }
    start(InstantSource.system());
    awaitStatus("s", "/missed", 1);
    var missed = consumer.get("/missed").body();
    assertThat(missed.findValuesAsText("cause")).containsExactly("source_lost");
    assertThat(missed.findValuesAsText("source")).containsExactly(OTHER_SOURCE);
  }
}
