package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fast path beside changed sequences, triggers and other transactions. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class FastPageOnPostgresTest extends BothPagePaths {
  private static final String WAITS_FOR_THIS_TRANSACTION =
      "SELECT 1 FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))";

  @ParameterizedTest
  @ValueSource(strings = {"inbox", "effect"})
  void sequenceThatWasSetBackIntoAHoleIsRepairedByTheGeneralPath(String table) throws IOException {
    open(Engine.POSTGRES);
    var setTo =
        "SELECT setval('%s_position_seq', %%d), setval('effect_high_water_mark', 1, false)"
            .formatted(table);
    readers.forEach(reader -> reader.change(setTo.formatted(100)));
    assertThat(keep(next("A", "log.line"))).isTrue();
    readers.forEach(reader -> reader.change(setTo.formatted(50)));

    assertThat(keep(next("A", "log.line"))).isFalse();
    assertThat(keep(next("A", "log.line"))).isTrue();
    assertThat(fast().column("SELECT seq FROM %s ORDER BY position".formatted(table)))
        .containsExactly("1", "2", "3");
    assertSameTables();
  }

  @ParameterizedTest
  @ValueSource(strings = {"inbox", "effect"})
  void sequenceThatCountsDownWritesNoEffect(String table) throws IOException {
    open(Engine.POSTGRES);
    assertThat(keep(next("A", "log.line"))).isTrue();
    fast().change("ALTER SEQUENCE %s_position_seq INCREMENT -1 RESTART 100".formatted(table));

    assertThatThrownBy(() -> keep(next("A", "log.line"), next("A", "log.line")))
        .hasStackTraceContaining("must count upwards");
    assertThat(fast().column("SELECT seq FROM effect")).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"inbox", "effect"})
  void sequenceWithACacheStaysInOrderOnSeveralConnections(String table) throws IOException {
    open(Engine.POSTGRES);
    fast().change("ALTER SEQUENCE %s_position_seq CACHE 20".formatted(table));

    for (int i = 0; i < 3; i++) {
      assertThat(fast().keep(next("A", "log.line"))).isTrue();
      // The transaction holds the connection that was used last.
      var entry = next("A", "log.line");
      boolean isFast =
          fast()
              .database
              .write(_ -> CompletableFuture.supplyAsync(() -> fast().keep(entry)).join());
      assertThat(isFast).isTrue();
    }

    assertThat(fast().column("SELECT seq FROM %s ORDER BY position".formatted(table)))
        .containsExactly("1", "2", "3", "4", "5", "6");
  }

  /** The other transaction does what the apply loop does with the first events of two kinds. */
  @Test
  void pageWaitsForAnotherFirstUseOfItsKindWithoutADeadlock() throws IOException {
    open(Engine.POSTGRES);
    var entries = new Feed.Entry[] {next("A", "log.rotated"), next("B", "log.line")};

    var isFast =
        fast()
            .database
            .write(tx -> {
              tx.change("INSERT INTO flow_type_event (kind, type) VALUES ('log.line', 'log')");
              var page = CompletableFuture.supplyAsync(() -> fast().keep(entries));
              await().pollInSameThread().until(() -> tx.exists(WAITS_FOR_THIS_TRANSACTION));
              assertThat(
                      tx.exists(
                          "SELECT 1 FROM pg_locks WHERE locktype = 'advisory' AND objid = 'effect'::regclass"))
                  .isFalse();
              tx.defer("SET LOCAL lock_timeout = '100ms'");
              tx.change("INSERT INTO flow_type_event (kind, type) VALUES ('log.rotated', 'log')");
              return page;
            });

    assertThat(isFast.join()).isFalse();
    assertThat(fast().column("SELECT event_id FROM inbox")).containsExactlyInAnyOrder("A-1", "B-1");
  }

  @Test
  void flowThatMovesAfterTheGuardIsNotWritten() throws IOException {
    assertGuardFails(
        Engine.POSTGRES,
        reader -> {
          reader.change(
              "CREATE FUNCTION move() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN UPDATE projection SET last_seq = 9; RETURN NULL; END'");
          reader.change("CREATE TRIGGER move AFTER UPDATE ON upstream EXECUTE FUNCTION move()");
        });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"position = 0", "incarnation = 'other'", "kinds = 'other'", "has_work = 1"})
  void subscriptionThatIsNotSimplyCaughtUpIsLeftToItsRunner(String change) throws IOException {
    open(Engine.POSTGRES);
    assertThat(fast().keep(next("A", "log.line"))).isTrue();
    fast().change("UPDATE subscription_feed SET " + change);
    var before = fast().tables();

    assertThat(fast().keep(next("B", "log.line"))).isTrue();
    assertThat(fast().column("SELECT flow_id FROM subscription_event")).containsExactly("A");
    assertThat(fast().tables()).containsEntry("subscription_feed", before.get("subscription_feed"));
  }

  /** Otherwise its positions could commit before lower ones, which a cursor would then pass. */
  @ParameterizedTest
  @ValueSource(strings = {"inbox_log", "effect"})
  void pageWaitsForAnotherWriterOfItsTables(String table) throws IOException {
    open(Engine.POSTGRES);
    var entry = next("A", "log.line");

    var isFast =
        fast()
            .database
            .write(tx -> {
              tx.lock(table);
              assertThat(tx.exists(WAITS_FOR_THIS_TRANSACTION)).isFalse();
              var page = CompletableFuture.supplyAsync(() -> fast().keep(entry));
              await().pollInSameThread().until(() -> tx.exists(WAITS_FOR_THIS_TRANSACTION));
              return page;
            });

    assertThat(isFast.join()).isTrue();
  }
}
