package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores that meet a changed filter, {@code from: now}, a second restore or a running fetch. */
@Tag("proof")
class LostCursorTest extends Network {
  private static final String APPLIED = "?wait=applied&timeout_ms=30000";

  private static void resume(TestNode orders) {
    eventually(() -> assertThat(orders.producer("POST", "/epoch", SIGNED).status()).isEqualTo(200));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void filterThatIsWidenedDuringTheOutageIsBackfilled(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, "from: beginning, types: [order]");
    orders.append("refund.asked", "R", 1);
    assertThat(orders.advance("A", APPLIED, "order.placed", "A-1").status()).isEqualTo(201);
    var restore = backUp(orders);
    assertThat(orders.advance("lost", APPLIED, "order.placed", "lost-1").status()).isEqualTo(201);
    restore.call();

    payments.start(upstreams(orders.asUpstream(BEGINNING)));
    resume(orders);

    eventually(() -> assertThat(payments.handled("orders", "R")).containsExactly("R-1"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void readerFromNowThatTheBackupLacksGetsNewEventsAndNoHistory(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.placed", "old", 1);
    var restore = backUp(orders);
    orders.append("order.placed", "lost", 1, 2, 3);
    var mail = reader(engine, "mail", orders, "from: now");

    restore.call();
    resume(orders);
    orders.append("order.placed", "new", 1);

    eventually(() -> assertThat(mail.handled("orders", "new")).containsExactly("new-1"));
    assertThat(mail.consumer("/inbox?source=orders").findValuesAsText("event_id"))
        .containsOnly("new-1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rollbackToBeforeAResumeIsNoticed(boolean wasFirstADump) throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    var first = backUp(orders);
    var second = backUp(orders);
    assertThat(orders.advance("A", APPLIED, "order.placed", "A-1").status()).isEqualTo(201);
    first.call();
    if (wasFirstADump) {
      orders.stop();
      orders.inOutbox("UPDATE identity SET incarnation = 'restored'");
      orders.restart();
    }
    resume(orders);
    orders.append("order.placed", "B", 1);
    eventually(() -> assertThat(payments.handled("orders", "B")).hasSize(1));

    second.call();

    eventually(() -> assertThat(orders.producer("/epoch").has("restored")).isTrue());
  }

  @Test
  void readerThatIsReadingAgainStillCountsAsAhead() throws Exception {
    var orders = orders(Engine.SQLITE);
    orders.append("order.placed", "A", 1);
    var restore = backUp(orders);
    orders.append("order.placed", "lost", 1);
    var narrow = fetch(orders, "", "'types':['order']").json().path("cursor").asText();
    var again = fetch(orders, narrow, "'max':1").json();
    assertThat(again.path("lag").asInt()).isEqualTo(1);

    restore.call();

    assertThat(fetch(orders, again.path("cursor").asText(), "'max':1").status()).isEqualTo(503);
    assertThat(orders.producer("/readers/r").path("ahead").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void delayedFetchDoesNotHideThatAReaderIsAhead(Engine engine) throws Exception {
    var orders = orders(engine);
    var early = fetch(orders, "", "'max':1").json().path("cursor").asText();
    var restore = backUp(orders);
    orders.append("order.placed", "lost", 1);
    var late = fetch(orders, "", "'max':1").json().path("cursor").asText();
    restore.call();
    // Another reader reveals the rollback of a SQLite file.
    orders.producer(
        "POST",
        "/readers/other/fetch",
        "{'consumer':'o','from':'beginning','cursor':'%s'}".formatted(late));

    assertThat(fetch(orders, early, "'knows_restored':false").status()).isEqualTo(503);
    assertThat(orders.producer("/readers/r").has("ahead")).isFalse();
    fetch(orders, late, "'max':1");
    fetch(orders, early, "'max':1");
    assertThat(orders.producer("/readers/r").path("ahead").asBoolean()).isTrue();
  }

  @Test
  void readerThatAResumeSentBackStillCountsAsAhead() throws Exception {
    var orders = orders(Engine.SQLITE);
    orders.append("order.placed", "A", 1);
    var first = backUp(orders);
    var second = backUp(orders);
    orders.append("order.placed", "lost", 1);
    var lost = fetch(orders, "", "'max':9").json().path("cursor").asText();
    first.call();
    assertThat(fetch(orders, lost, "'max':1").status()).isEqualTo(503);
    resume(orders);
    orders.append("order.placed", "lost", 1);
    var again = fetch(orders, lost, "'max':1").json();
    assertThat(again.path("lag").asInt()).isEqualTo(1);

    second.call();

    assertThat(fetch(orders, again.path("cursor").asText(), "'max':1").status()).isEqualTo(503);
    assertThat(orders.producer("/readers/r").path("ahead").asBoolean()).isTrue();
  }

  /** The statements leave what an upgrade does once the readers have confirmed it. */
  @Test
  void returnToTheDatabaseFromBeforeAnUpgradeIsNoticed() throws Exception {
    var orders = orders(Engine.SQLITE);
    var restore = backUp(orders);
    orders.stop();
    orders.inOutbox("UPDATE identity SET incarnation = 'upgraded'");
    orders.inOutbox("UPDATE epoch SET incarnation = 'upgraded'");
    orders.restart().append("order.placed", "lost", 1);
    var cursor = fetch(orders, "", "'max':1").json().path("cursor").asText();
    assertThat(restore.call().producer("/epoch").has("restored")).isFalse();

    assertThat(fetch(orders, cursor, "'max':1").json().path("code").asText()).isEqualTo("restored");
  }

  /** The statements leave what a promoted asynchronous standby would have. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void fetchThatSpansARollbackGetsNoCursor() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.append("order.placed", "lost", 1);
    var page = fetch(orders, "", "'max':1").json();
    var cursor = page.path("cursor").asText();
    var known = page.path("definitions").findValues("digest");
    var waiting =
        CompletableFuture.supplyAsync(
            () -> fetch(orders, cursor, "'wait_ms':30000,'definitions':" + known));
    eventually(() -> assertThat(orders.producer("/readers/r").path("lag").asInt()).isZero());

    orders.inOutbox(
        "DELETE FROM feed_run; DELETE FROM outbox_log; DELETE FROM flow_state; SELECT append('new', 'order.placed', '{}') FROM generate_series(1, 2)");

    assertThat(waiting.join().status()).isEqualTo(503);
    assertThat(fetch(orders, cursor, "'max':1").json().path("code").asText()).isEqualTo("restored");
  }

  private static TestNode.Reply fetch(TestNode orders, String cursor, String more) {
    return orders.producer(
        "POST",
        "/readers/r/fetch",
        "{'consumer':'c','from':'beginning','cursor':'%s',%s}".formatted(cursor, more));
  }
}
