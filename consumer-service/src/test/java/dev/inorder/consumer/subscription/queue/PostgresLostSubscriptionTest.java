package dev.inorder.consumer.subscription.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Another replica acts before a loss is recorded. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresLostSubscriptionTest extends KindFixture {

  PostgresLostSubscriptionTest() {
    super(Engine.POSTGRES);
  }

  @Test
  void queueThatWasPurgedBeforeTheUpgradeIsMissedFromItsBeginning() {
    var second = addSecondSource();
    var tables = consumer.tables().beside(OTHER_SOURCE);
    applyTo(second, logged("A", 1));
    kinds("log.*");
    act("s/pause", "");
    applyTo(second, logged("A", 2), logged("A", 3));
    eventually(() -> assertThat(tables.rows("SELECT seq FROM subscription_event")).hasSize(2));

    consumer.close();
    consumer.tables().change("TRUNCATE subscription, subscription_feed CASCADE");
    tables.change(
        """
        INSERT INTO purged_queue (subscription, position, named_at, subscription_name)
        SELECT subscription, (SELECT min(after_position) FROM subscription_kind), named_at, subscription_name FROM subscription_feed;
        DELETE FROM subscription_event; DELETE FROM subscription_feed; UPDATE identity SET schema_version = 25
        """);

    start(InstantSource.system());
    eventually(() ->
        assertThat(tables.rows("SELECT 1 FROM purged_queue UNION SELECT 1 FROM subscription_kind"))
            .isEmpty());
    kinds("log.*");

    awaitStatus("s", "/missed", 2);
    assertThat(consumer.get("/missed").body().findValuesAsText("last_seq"))
        .containsExactly("2", "3");
  }

  @Test
  void lossWaitsForASubscriptionThatIsJustBeginning() {
    consumer.close();
    try (var database =
        PostgresDatabase.open(
            requireNonNull(settings.get("CONSUMER_DB")),
            ConsumerSchema.POSTGRES,
            InstantSource.system(),
            ignored -> {})) {
      Runnable recordLoss =
          () ->
              database.writeReadCommitted(tx -> {
                KindHistoryTable.rollBackTo(tx, 1, 2);
                return true;
              });
      var recorded =
          database.writeReadCommitted(tx -> {
            SubscriptionFeedTable.lock(tx, 1, 5, "own");
            KindHistoryTable.put(tx, 1, KindHistory.since(5, List.of("log.*")));
            var blocked =
                "SELECT 1 FROM pg_stat_activity WHERE %d = ANY (pg_blocking_pids(pid))"
                    .formatted(tx.<Long>one("SELECT pg_backend_pid()", row -> row.integer(1)));
            var other = CompletableFuture.runAsync(recordLoss, Thread::startVirtualThread);
            await().until(() -> other.isDone() || !consumer.tables().rows(blocked).isEmpty());
            return other;
          });
      recorded.join();

      assertThat(database.read(view -> KindHistoryTable.find(view, 1)).absences())
          .containsExactly(new KindHistory.Span("log.*", 2, 5));
    }
  }
}
