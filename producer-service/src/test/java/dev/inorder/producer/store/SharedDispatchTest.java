package dev.inorder.producer.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.Event;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.postgres.PostgresDatabase;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.Samples;
import dev.inorder.producer.dispatch.Dispatch;
import dev.inorder.producer.dispatch.DispatchContract;
import dev.inorder.scratch.HeldCommit;
import dev.inorder.scratch.PostgresServer;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class SharedDispatchTest extends DispatchContract {
  private final String place = PostgresServer.newPlace();
  private final Database database =
      PostgresDatabase.open(place, ProducerSchema.POSTGRES, InstantSource.system(), _ -> {});

  @AfterEach
  void close() {
    database.close();
  }

  @Override
  protected Dispatch start(Duration lease) {
    return new SharedDispatch(database, clock, lease);
  }

  @Override
  protected Outbox outbox() {
    return new SqlOutbox(database);
  }

  @Override
  protected void commit(Event event) {
    commitAll(List.of(event));
  }

  @Override
  protected void commitAll(List<Event> events) {
    var _ =
        database.write(tx -> {
          OutboxTable.append(tx, events.stream().map(Samples::committed).toList(), clock.instant());
          return events;
        });
  }

  /** The later position is committed, delivered and forgotten before the earlier one is there. */
  @Test
  void whatIsCommittedLateIsHandedOutAllTheSame() throws SQLException {
    CompletableFuture<Void> late;
    try (var held = new HeldCommit(place, "outbox_log", "A")) {
      late = CompletableFuture.runAsync(() -> commit("A", 1));
      await().until(held::isHolding);
      commit("B", 1);
      var claim = claim(MANY);
      assertThat(events(claim)).containsExactly("B-1");
      report(claim, DispatchContract::delivered);
      assertThat(claimed(MANY)).isEmpty();
    }
    late.join();
    assertThat(claimed(MANY)).containsExactly("A-1");
  }
}
