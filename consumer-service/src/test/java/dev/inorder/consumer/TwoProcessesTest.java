package dev.inorder.consumer;

import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.Database;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Two consumers on one database. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TwoProcessesTest {
  private static final InstantSource CLOCK = InstantSource.system();

  private final SqlStores stores = new SqlStores(Engine.POSTGRES, PostgresServer.newPlace());
  private final Database one = stores.database();
  private final Database other = stores.database();

  @BeforeEach
  void decodeTheFirstSchema() {
    new SchemaStore(one).supportUndecided(Set.of(1));
  }

  @AfterEach
  void close() {
    one.close();
    other.close();
  }

  /** Each applies what it has taken, and sees a gap or not. */
  @Test
  void noGapStaysWhereTheStepsCameToBothAtOnce() {
    for (int i = 0; i < 200; i++) {
      var flow = "F" + i;
      var second = receiving(one, step(flow, 2));
      var first = receiving(other, step(flow, 1));
      CompletableFuture.allOf(first, second).join();
    }
    new SqlActivity(one).readyFlows(0, Long.MAX_VALUE).forEach(flow -> applier(one).apply(flow, 9));
    List<Stall> stalls = one.read(view -> StallTable.list(view, 0, 1_000));
    assertThat(stalls).isEmpty();
  }

  @Test
  void anotherReplicaSeesWhatWasAcceptedAndNotApplied() {
    var activity = new SqlActivity(other);
    receiving(one, step("applied", 1)).join();
    receiving(one, stepOfSchema2("blocked", 1)).join();
    inbox(one).receive(List.of(step("gap", 2), step("left", 1)), Map.of(), Provenance.UNKNOWN);
    var positions = activity.positions();

    assertThat(activity.readyFlows(0, positions.inbox())).containsExactly(new FlowId("left"));

    new SchemaStore(one).supportUndecided(Set.of(2));
    assertThat(activity.positions().decisions()).isNotEqualTo(positions.decisions());
  }

  private static CompletableFuture<Void> receiving(Database database, Event event) {
    return CompletableFuture.runAsync(() -> {
      inbox(database).receive(List.of(event), Map.of(), Provenance.UNKNOWN);
      applier(database).apply(event.flowId(), 9);
    });
  }

  private static SqlInbox inbox(Database database) {
    return SqlStores.inbox(database, InboxLimits.DEFAULT, CLOCK);
  }

  private static Applier applier(Database database) {
    return new SqlApplier(database, CLOCK, ignored -> {});
  }
}
