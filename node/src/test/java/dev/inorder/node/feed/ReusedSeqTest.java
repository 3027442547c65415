package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored producer lacks an event that its reader has already deleted. */
@Tag("proof")
class ReusedSeqTest extends Network {
  @SuppressWarnings("NullAway.Init")
  private TestNode orders;

  @SuppressWarnings("NullAway.Init")
  private TestNode mail;

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void newEventAtItsSeqParksTheFlowEvenAfterAnotherRestore(Engine engine) throws Exception {
    loseDeletedEvent(engine).call();
    resume();
    mail.stop();
    orders.append("order.noted", "A", "new", 3);
    orders.inOutbox("UPDATE epoch SET incarnation = 'earlier'");
    orders.restart();
    resume();
    mail.restart();

    awaitConflict();
    acknowledge();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void historyRevealsTheNewEventWhenAClockWasWrong(Engine engine) throws Exception {
    loseDeletedEvent(engine).call();
    resume();
    mail.stop();
    mail.inSource(
        "orders", "UPDATE projection SET base_committed_at = base_committed_at + 86400000");
    orders.append("order.noted", "A", "new");
    mail.restart();

    awaitConflict();
    orders.append("order.noted", "A", 3);
    acknowledge();
  }

  @Test
  void newEventDuringAnUnnoticedRollbackParksTheFlow() throws Exception {
    var restore = loseDeletedEvent(Engine.SQLITE);
    mail.stop();
    restore.call();
    orders.append("order.noted", "A", "new");
    mail.restart();
    resume();

    awaitConflict();
    orders.append("order.noted", "A", 3);
    acknowledge();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void conflictOutlastsARereadAndARecommitOfTheNewEvent() throws Exception {
    loseDeletedEvent(Engine.POSTGRES).call();
    resume();
    orders.append("order.noted", "A", "new");
    awaitConflict();

    // This time makes A-new look recommitted.
    mail.stop();
    orders.inOutbox(
        "UPDATE outbox_log SET committed_at = (SELECT max(restored_at) + 1 FROM epoch) WHERE event_id = 'A-new'");
    mail.inSource("orders", "UPDATE parked SET tries = 0, retry_at = 0");
    mail.inSource("orders", "UPDATE upstream SET cursor = ''");
    mail.restart();
    eventually(() ->
        assertThat(mail.rows("SELECT reason FROM inbox_orders.parked WHERE tries > 1"))
            .containsExactly("sequence_conflict"));
  }

  /** Returns the restore that loses A-lost at seq 2. */
  private Callable<TestNode> loseDeletedEvent(Engine engine) throws Exception {
    orders = orders(engine);
    mail = node(engine, "mail").start("retention: 1s\n" + upstreams(orders.asUpstream(BEGINNING)));
    orders.append("order.noted", "A", 1);
    var restore = backUp(orders);
    orders.append("order.noted", "A", "lost");
    orders.append("order.noted", "Z", 1);
    eventually(
        () -> assertThat(mail.consumer("/projection/A").at("/base/seq").asInt()).isEqualTo(2));
    return restore;
  }

  private void resume() {
    eventually(() -> assertThat(orders.producer("/epoch").has("restored")).isTrue());
    at(orders, "resume --as-it-is").exit(0);
  }

  private void awaitConflict() {
    eventually(() ->
        assertThat(orders.producer("/readers/mail").path("stalled").toString())
            .contains("sequence_conflict", "A-new"));
    assertThat(orders.producer("/flows/A").at("/readers/0/applied").asInt()).isLessThan(2);
  }

  private void acknowledge() {
    at(mail, "explain A").paste("acknowledge").ok();
    eventually(
        () -> assertThat(mail.handled("orders", "A")).containsExactly("A-1", "A-lost", "A-3"));
  }
}
