package dev.inorder.consumer.progress;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.Store;
import dev.inorder.consumer.continuity.SqlProgressPositions;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.ChangePage;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.HeldCommit;
import dev.inorder.fixtures.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SharedChangesTest extends ChangesContract {
  private final String place = PostgresServer.newPlace();
  private final SqlStores stores = new SqlStores(Engine.POSTGRES, place);

  @Override
  protected Store open(InstantSource clock, InboxLimits limits) {
    return stores.open(clock, limits);
  }

  @Test
  void whatIsCommittedLateIsNotPassedByWhoFollows() throws SQLException {
    given(step("A", 1));
    given(step("B", 1));
    var start = changes().read("", MANY);
    CompletableFuture<Void> late;
    CompletableFuture<Void> next;
    try (var held = new HeldCommit(place, "effect", "A")) {
      late = CompletableFuture.runAsync(() -> applyAll("A"));
      await().until(held::isHolding);
      next = CompletableFuture.runAsync(() -> applyAll("B"), Thread::startVirtualThread);
      await().until(this::isWaitingToNumberEffects);
      assertThat(changes().read(start.next(), MANY).applied()).isEmpty();
    }
    late.join();
    next.join();
    assertThat(changes().read(start.next(), MANY).applied().sequencedKeySet())
        .containsExactly(new FlowId("A"), new FlowId("B"));
  }

  @Test
  void anOpenWritingTransactionOfAnotherClientDelaysNothing() throws SQLException {
    try (var other = DriverManager.getConnection(place);
        var statement = other.createStatement()) {
      statement.execute("CREATE TABLE own (n integer)");
      statement.execute("BEGIN; INSERT INTO own VALUES (1)");

      givenApplied(step("A", 1), step("B", 2));

      var page = changes().read("", MANY);
      assertThat(page.applied()).containsOnlyKeys(new FlowId("A"));
      assertThat(page.stalls()).hasSize(1);
    }
  }

  /** The release read by transaction: here it had read A and C, but not B. */
  @Test
  void aPositionOfTheReleaseGoesOnWithoutRestartingOrSkipping() {
    for (var flow : List.of("A", "B", "C", "D")) {
      givenApplied(step(flow, 1));
    }
    try (var database = stores.database()) {
      database.write(tx ->
          tx.change(
              "UPDATE effect SET transaction = translate(flow_id, 'ABC', '798')::xid8 WHERE flow_id < 'D'"));
      BiFunction<String, String, ChangePage> after =
          (place, event) ->
              changes()
                  .read(
                      "%s.%s.%s.0-0"
                          .formatted(
                              database.incarnation(),
                              place,
                              SqlProgressPositions.fingerprint(event)),
                      MANY);
      var ids =
          database.read(view ->
              view.list("SELECT event_id FROM effect ORDER BY position", row -> row.text(1)));

      assertThat(after.apply("8-3", ids.get(2)).applied().keySet())
          .map(FlowId::value)
          .containsExactly("B", "C", "D");
      assertThat(after.apply("9-2", ids.get(1)).applied().keySet())
          .map(FlowId::value)
          .containsExactly("D");
      assertThat(after.apply("9-2", ids.get(1)).isFromStart()).isFalse();
      assertThat(after.apply("9-2", "another").isFromStart()).isTrue();
    }
  }

  private boolean isWaitingToNumberEffects() throws SQLException {
    try (var other = DriverManager.getConnection(place);
        var statement = other.createStatement();
        var waiting =
            statement.executeQuery(
                "SELECT 1 FROM pg_locks WHERE objid = 'effect'::regclass AND NOT granted")) {
      return waiting.next();
    }
  }
}
