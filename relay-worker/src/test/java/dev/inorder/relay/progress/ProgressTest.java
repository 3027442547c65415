package dev.inorder.relay.progress;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.delivery.RelayEvent.ProgressCarried;
import dev.inorder.relay.delivery.RelayEvent.ProgressFailed;
import dev.inorder.relay.progress.ProgressFeed.Position;
import dev.inorder.relay.transport.http.ScriptedServer;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How the relay tells the producer what the consumer says of progress, on real connections. */
class ProgressTest {
  private final List<RelayEvent> events = new ArrayList<>();
  private String kept = "";
  private String changed = "p1";
  private String white = "";
  private boolean isAwaited;
  private int producerStatus = 200;
  private int consumerStatus = 200;

  private final ScriptedServer producer =
      new ScriptedServer(asked -> {
        boolean isInTurn = asked.path().endsWith("after=" + kept);
        kept = producerStatus == 200 && isInTurn ? changed : kept;
        isAwaited &= asked.path().equals("/progress");
        return Answer.json(
            producerStatus,
            "{\"position\":\"%s\",\"awaited\":%s,\"bookmark\":\"none\"}"
                .formatted(kept, isAwaited));
      });
  private final ScriptedServer consumer =
      new ScriptedServer(ignored -> Answer.json(consumerStatus, changes()));
  private final HttpProgressFeed feed =
      new HttpProgressFeed(contact(producer.url()), contact(consumer.url()), Optional::empty);
  private final ProgressForwarder carrier = new ProgressForwarder(feed, new Random(1), events::add);

  @AfterEach
  void close() {
    producer.close();
    consumer.close();
  }

  @Test
  void whatTheConsumerSaysGoesOnByteForByte() {
    carrier.step();
    assertThat(consumer.asked).containsExactly(new Asked("/progress?after=&wait_ms=20000", ""));
    assertThat(producer.asked)
        .containsExactly(new Asked("/progress", ""), new Asked("/progress?after=", changes()));
  }

  @Test
  void whileChangesComeEachIsOneQuestionAndOneReport() {
    carrier.step();
    changed = "p2";
    carrier.step();
    assertThat(kept).isEqualTo("p2");
    assertThat(consumer.asked.getLast().path()).isEqualTo("/progress?after=p1&wait_ms=20000");
    assertThat(producer.asked).hasSize(3);
  }

  @Test
  void theMoreChangedTheLongerMoreGathersUnlessTheAnswerWasFull() {
    assertThat(carrier.step()).isEqualTo(Duration.ofMillis(5));
    changed = "p" + "2".repeat(190);
    assertThat(carrier.step()).isEqualTo(Duration.ofMillis(5));
    white = " ".repeat(1_000);
    changed = "p3";
    assertThat(carrier.step()).isBetween(Duration.ofMillis(20), Duration.ofMillis(25));
    white = " ".repeat(10_000);
    changed = "p4";
    assertThat(carrier.step()).isZero();
  }

  @Test
  void whereNothingChangedTheProducerIsToldNothing() {
    kept = "p1";
    carrier.step();
    carrier.step();
    assertThat(producer.asked).containsOnly(new Asked("/progress", ""));
  }

  @Test
  void aProducerThatAwaitsNewsIsToldAtOnceThoughNothingChanged() {
    kept = "p1";
    isAwaited = true;
    assertThat(carrier.step()).isZero();
    assertThat(consumer.asked).containsExactly(new Asked("/progress?after=p1&wait_ms=0", ""));
    assertThat(producer.asked).last().isEqualTo(new Asked("/progress?after=p1", changes()));
    carrier.step();
    assertThat(consumer.asked.getLast().path()).endsWith("&wait_ms=20000");
    assertThat(producer.asked).hasSize(2);
  }

  @Test
  void whereAnotherRelayWasFasterItGoesOnFromThere() {
    carrier.step();
    kept = "p5";
    changed = "p2";
    carrier.step();
    changed = "p6";
    carrier.step();
    assertThat(consumer.asked.getLast().path()).startsWith("/progress?after=p5&");
    assertThat(kept).isEqualTo("p6");
  }

  @Test
  void standsByWithoutReadingTheFeedWhileAnotherRelayMovesThePosition() {
    carrier.step();
    kept = "p5";
    changed = "p2";
    carrier.step();
    consumer.asked.clear();

    for (var position : List.of("p6", "p7")) {
      kept = position;
      assertThat(carrier.step()).isEqualTo(Duration.ofMillis(500));
    }
    assertThat(consumer.asked).isEmpty();

    changed = "p8";
    carrier.step();
    assertThat(kept).isEqualTo("p8");
  }

  @Test
  void aProducerThatWasRestoredIsToldAgain() {
    carrier.step();
    carrier.step();
    kept = "";
    carrier.step();
    assertThat(kept).isEqualTo("p1");
  }

  @Test
  void itGoesOnWhereEitherSideWasDownForAWhile() {
    producerStatus = 503;
    assertThat(carrier.step()).isPositive();
    producerStatus = 200;
    consumerStatus = 503;
    assertThat(carrier.step()).isPositive();
    assertThat(events).hasSize(2).allMatch(ProgressFailed.class::isInstance);
    consumerStatus = 200;
    carrier.step();
    assertThat(events).last().isInstanceOf(ProgressCarried.class);
    assertThat(kept).isEqualTo("p1");
    consumerStatus = 503;
    assertThat(carrier.step()).as("it begins anew").isLessThanOrEqualTo(Duration.ofMillis(50));
  }

  @Test
  void hiddenRouteIsRetriedWithALongBackoff() {
    consumerStatus = 404;
    var pause = Duration.ZERO;
    for (int step = 0; step < 12; step++) {
      pause = carrier.step();
    }
    assertThat(pause).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
    assertThat(events).allMatch(ProgressFailed.class::isInstance);
  }

  @Test
  void servicesThatAreTooOldAreRefusedWithTheUpgradeStep() {
    try (var old =
            new ScriptedServer(ignored -> Answer.json(200, "{\"position\":\"\",\"next\":\"\"}"));
        var oldFeed =
            new HttpProgressFeed(contact(old.url()), contact(old.url()), Optional::empty)) {
      assertThatThrownBy(oldFeed::position)
          .hasMessageContainingAll("the producer is too old", "upgrade them");
      assertThatThrownBy(() -> oldFeed.changes(feed.position(), Duration.ZERO))
          .hasMessageContainingAll("the consumer is too old", "upgrade them");
    }
  }

  @Test
  void closingEndsTheWaitForChanges() throws Exception {
    var asked = new CountDownLatch(1);
    var answer = new CountDownLatch(1);
    try (var waiting =
        new ScriptedServer(ignored -> {
          asked.countDown();
          answer.await();
          return Answer.json(200, "{}");
        })) {
      var held =
          new HttpProgressFeed(contact(producer.url()), contact(waiting.url()), Optional::empty);
      var changes =
          CompletableFuture.supplyAsync(() ->
              held.changes(
                  new Position("p1", Optional.empty(), false, Optional.empty()),
                  Duration.ofSeconds(20)));
      asked.await();
      held.close();
      assertThat(changes.get(5, TimeUnit.SECONDS).next()).isEqualTo("p1");
      answer.countDown();
    }
  }

  /** With white space and members that no relay knows. */
  private String changes() {
    return """
    {"applied" : [{"flow_id":"\\u0041","seq":3}],  "stalls":[], "next":"%s","capabilities":[],"newer":1.0}%s\
    """
        .formatted(changed, white);
  }
}
