package dev.inorder.system.simulation;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.InvalidEvent;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.storage.Database;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.system.SampleFlow;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/** A consumer: its database, and the flows that it has in mind to apply. */
final class ConsumerSide implements AutoCloseable {
  private static final int STEPS_IN_A_TURN = 64;
  private static final int MOST_FLOWS = 100;

  private final Path file;
  private final Parts parts;
  private final InstantSource clock;
  private final SequencedSet<FlowId> woken = new LinkedHashSet<>();
  private Database database;
  private Inbox inbox;
  private Applier applier;

  ConsumerSide(Path file, Parts parts, InstantSource clock) {
    this.file = file;
    this.parts = parts;
    this.clock = clock;
    this.database = open();
    this.inbox = parts.inbox(database);
    this.applier = parts.applier(database);
  }

  /** Takes the bodies of events and answers as {@code POST /inbox/batch} does. */
  String receive(List<String> bodies) {
    var events =
        bodies.stream()
            .map(EventReader::readStored)
            .collect(Collectors.toCollection(ArrayList::new));
    var outcomes = inbox.receive(events, Map.of(), Provenance.UNKNOWN);
    events.stream().map(Event::flowId).forEach(woken::add);
    return outcomes.stream()
        .map(ConsumerSide::json)
        .collect(Collectors.joining(",", "{\"results\":[", "]}"));
  }

  /** The flows that something happened to, and that were not applied since. */
  List<FlowId> woken() {
    return List.copyOf(woken);
  }

  ApplyRun apply(FlowId flow) {
    woken.remove(flow);
    return applier.apply(flow, STEPS_IN_A_TURN);
  }

  void supportSchema2() {
    new SchemaStore(database).supportUndecided(Set.of(2));
    if (parts.looksAgain()) {
      wakeAll();
    }
  }

  void registerTypes() {
    SampleFlow.TYPES.forEach(
        new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.OMIT, clock, ignored -> {})::register);
    if (parts.looksAgain()) {
      wakeAll();
    }
  }

  /** Ends, whatever it was doing, and starts from what is on disk. */
  void restart() {
    database.close();
    database = open();
    inbox = parts.inbox(database);
    applier = parts.applier(database);
    woken.clear();
    wakeAll();
  }

  @Override
  public void close() {
    database.close();
  }

  private void wakeAll() {
    woken.addAll(inbox.flowsToApply(Optional.empty(), MOST_FLOWS));
  }

  private Database open() {
    var opened = SqliteDatabase.open(file, ConsumerSchema.SQLITE, clock, ignored -> {});
    new SchemaStore(opened).supportUndecided(Set.of(1));
    return opened;
  }

  private static String json(ReceiveOutcome outcome) {
    return switch (outcome) {
      case Accepted(var event) -> json(outcome, event.eventId() + "", event.digest().value());
      case Duplicate(var event, var digest, var state) -> json(outcome, event + "", digest.value());
      case IdConflict(var event, var difference) -> json(outcome, event.eventId() + "", "");
      case SequenceConflict(var event, var holder, _) -> json(outcome, event.eventId() + "", "");
      case InboxFull(var event) -> json(outcome, event + "", "");
      case InvalidEvent ignored -> throw new IllegalStateException("a stored body is no event");
    };
  }

  private static String json(ReceiveOutcome outcome, String event, String digest) {
    return "{\"result\":\"%s\",\"event_id\":\"%s\",\"digest\":\"%s\"}"
        .formatted(outcome.word().word(), event, digest);
  }
}
