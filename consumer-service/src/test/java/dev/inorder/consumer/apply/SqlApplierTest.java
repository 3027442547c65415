package dev.inorder.consumer.apply;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.Store;
import dev.inorder.consumer.apply.ApplyEvent.Round;
import dev.inorder.consumer.apply.ApplyEvent.Stalled;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.StepOutcome.Blocked;
import dev.inorder.consumer.model.StepOutcome.Gap;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import dev.inorder.fixtures.Engine;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class SqlApplierTest extends ApplierContract {
  private final Engine engine;
  private final SqlStores stores;

  SqlApplierTest(Engine engine, @TempDir Path folder) {
    this.engine = engine;
    this.stores = new SqlStores(engine, folder);
  }

  @Override
  protected Store open(InstantSource clock, InboxLimits limits) {
    return stores.open(clock, limits);
  }

  @Test
  void whatWasAppliedIsToldAndThatAFlowStandsStillOnlyOnce(@TempDir Path other) {
    List<Round> told = new ArrayList<>();
    var a1 = step("A", 1);
    var trace = new TraceParent("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");
    try (var database = new SqlStores(engine, other).database()) {
      var inbox = SqlStores.inbox(database, InboxLimits.DEFAULT, InstantSource.system());
      inbox.receive(
          List.of(a1, step("A", 3)),
          Map.of(a1.eventId(), new EventContext(Optional.of(trace), Optional.empty())),
          Provenance.UNKNOWN);
      var applier = new SqlApplier(database, InstantSource.system(), told::add);
      applier.apply(a1.flowId(), 9);
      assertThat(told.getLast().stalls()).containsExactly(blocked(a1, trace));
      new SchemaStore(database).supportUndecided(Set.of(1));
      applier.apply(a1.flowId(), 9);
      assertThat(told.getLast().runs()).containsExactly(new ApplyRun(1, new Gap(2)));
      assertThat(told.getLast().applied())
          .extracting(InboxEntry::eventId)
          .containsExactly(a1.eventId());
      assertThat(told.getLast().stalls())
          .containsExactly(new Stalled(a1.flowId(), new Gap(2), Optional.empty()));
      applier.apply(a1.flowId(), 9);
      assertThat(told.getLast().applied()).isEmpty();
      assertThat(told.getLast().stalls()).isEmpty();
      assertThat(told).hasSize(3);
    }
  }

  @Test
  void leavesEventsStoredBetweenAppliedOnesPending(@TempDir Path other) {
    var events =
        List.of(step("A", 2), step("A", 1), step("B", 1), step("C", 1), step("C", 3), step("A", 3));
    try (var database = new SqlStores(engine, other).database()) {
      new SchemaStore(database).supportUndecided(Set.of(1));
      SqlStores.inbox(database, InboxLimits.DEFAULT, InstantSource.system())
          .receive(events, Map.of(), Provenance.UNKNOWN);

      new SqlApplier(database, InstantSource.system(), ignored -> {})
          .apply(List.of(new FlowId("C"), new FlowId("A")), 9);

      List<String> states =
          database.read(
              view -> view.list("SELECT state FROM inbox ORDER BY position", row -> row.text(1)));
      assertThat(states)
          .containsExactly("applied", "applied", "pending", "applied", "pending", "applied");
    }
  }

  private static Stalled blocked(Event event, TraceParent trace) {
    var step = new Blocked(event.eventId(), event.seq(), BlockReason.UNSUPPORTED_SCHEMA);
    return new Stalled(event.flowId(), step, Optional.of(trace));
  }
}
