package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A failover or a point-in-time recovery must not let the producer reuse a lost event's seq. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@SuppressWarnings("NullAway.Init") // Each test begins with startWith.
class LostCommitsTest extends Network {
  private static final String APPEND = "SELECT outbox.append('A', 'order.paid', '{}', 'new')";

  private final PostgresServer primary = PostgresServer.with("fsync=off");
  private PostgresServer standby;
  private TestNode orders;
  private TestNode payments;

  @AfterEach
  void stopServers() {
    orders.close();
    standby.close();
    primary.close();
  }

  enum Loss {
    ASYNCHRONOUS_STANDBY,
    STALE_SYNCHRONOUS_STANDBY,
    POINT_IN_TIME
  }

  @ParameterizedTest
  @EnumSource
  void seqOfALostEventIsNotGivenToAnother(Loss loss) throws Exception {
    startWith(loss == Loss.ASYNCHRONOUS_STANDBY ? primary.standby() : primary.synchronousStandby());
    orders.stop();
    standby.crash();
    primary.query("ALTER SYSTEM RESET synchronous_standby_names");
    primary.query("SELECT pg_reload_conf()");
    orders.restart();
    commit("lost");
    failPrimary();
    if (loss == Loss.POINT_IN_TIME) {
      standby.recover();
    } else {
      standby.start();
      standby.promote();
    }

    assertAppendIsRefused("since the producer last checked it");
    assertThat(orders.restart().advance("A", "", "order.paid", "new").status()).isEqualTo(503);
    assertAppendIsRefused("has not yet confirmed");
    assertThat(orders.producer("POST", "/flows/unknown/erase", SIGNED).status()).isEqualTo(503);
    payments.restart();
    eventually(() -> assertAppendIsRefused("until you run ./inorder resume"));
    assertThat(orders.inOutbox("SELECT event_id FROM outbox_log")).containsExactly("A-1");
  }

  @Test
  void writesResumeAfterAnAsynchronousFailoverOnceEveryReaderHasFetched() throws Exception {
    startWith(primary.standby());
    failPrimary();
    standby.promote();
    assertThat(orders.restart().advance("A", "", "order.paid", "new").status()).isEqualTo(503);

    payments.restart();

    eventually(
        () -> assertThat(orders.advance("A", "", "order.paid", "new").status()).isEqualTo(201));
    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "new"));
  }

  @Test
  void relayDoesNotConfirmForAReader() throws Exception {
    startWith(primary.standby());
    failPrimary();
    standby.promote();
    orders.variables.put("PRODUCER_RELAY", "on");
    var position = orders.restart().producer("/progress").path("position").asText();
    var nothing = "{'next':'%s','from_start':false,'applied':[],'stalls':[]}".formatted(position);
    var reply = orders.producer("POST", "/progress?after=" + position, nothing);
    assertThat(reply.status()).as("%s", reply).isEqualTo(200);
    assertThat(orders.producer("/progress").path("awaited").asBoolean()).isFalse();
    assertAppendIsRefused("has not yet confirmed");

    payments.restart();

    eventually(
        () -> assertThat(orders.advance("A", "", "order.paid", "new").status()).isEqualTo(201));
  }

  @Test
  void synchronousFailoverNeedsNeitherProducerNorReader() throws Exception {
    startWith(primary.synchronousStandby());
    failPrimary();
    standby.promote();

    assertThat(orders.rows(APPEND)).containsExactly("2");
    assertThat(orders.restart().advance("A", "", "order.paid", "next").status()).isEqualTo(201);
  }

  @Test
  void restartOfTheServerNeedsNeitherProducerNorReader() throws Exception {
    startWith(primary.standby());
    failPrimary();
    primary.start();
    orders.useDatabase(primary.url());

    assertThat(orders.rows(APPEND)).containsExactly("2");
    assertThat(orders.restart().advance("A", "", "order.paid", "next").status()).isEqualTo(201);
  }

  private void startWith(PostgresServer copy) throws Exception {
    standby = copy;
    orders = node("orders", Optional.of(primary.url())).define("order", "").start("");
    payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    commit("A-1");
    var written = primary.query("SELECT pg_current_wal_lsn()").strip();
    eventually(() ->
        assertThat(standby.query("SELECT pg_last_wal_replay_lsn() >= '%s'".formatted(written)))
            .isEqualToIgnoringWhitespace("t"));
  }

  private void commit(String event) {
    var reply = orders.advance("A", "?wait=applied&timeout_ms=30000", "order.placed", event);
    assertThat(reply.status()).as("%s", reply).isEqualTo(201);
  }

  private void failPrimary() {
    payments.stop();
    orders.stop();
    primary.crash();
    orders.useDatabase(standby.url());
  }

  private void assertAppendIsRefused(String reason) {
    assertThatThrownBy(() -> orders.rows(APPEND))
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("IN503"))
        .hasMessageContaining(reason);
  }
}
