package dev.inorder.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inspect.OverviewStore;
import dev.inorder.consumer.inspect.ProjectionStore;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.progress.ChangeFeed.Changes;
import dev.inorder.consumer.store.OperatorActionStore;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** What the contracts of all ports begin with: an empty store that decodes schema 1. */
public abstract class StoreContract {
  protected static final int MANY = 1_000;

  public final HandClock clock = new HandClock("2026-12-01T04:22:17.412125885Z");
  private Store store;

  /** Opens the store of this test, empty for the first time and as it was left afterwards. */
  protected abstract Store open(InstantSource clock, InboxLimits limits);

  @BeforeEach
  void openEmpty() {
    store = open(clock, InboxLimits.DEFAULT);
    schemas().supportUndecided(Set.of(1));
  }

  @AfterEach
  void close() {
    store.closing().run();
  }

  protected final void reopen() {
    reopen(InboxLimits.DEFAULT);
  }

  protected final void reopen(InboxLimits limits) {
    store.closing().run();
    store = open(clock, limits);
  }

  public final Inbox inbox() {
    return store.inbox();
  }

  public final Applier applier() {
    return store.applier();
  }

  public final ProjectionStore projections() {
    return store.projections();
  }

  protected final Changes changes() {
    return store.changes();
  }

  public final SchemaStore schemas() {
    return store.schemas();
  }

  public final OperatorActionStore acts() {
    return store.acts();
  }

  public final OverviewStore overview() {
    return store.overview();
  }

  /** Decides on a schema without saying who does. */
  public final void decide(int schema, boolean supported) {
    schemas().support(schema, supported, Optional.empty(), clock.instant());
  }

  /** Has the events in the inbox, in this order. */
  protected final void given(Event... events) {
    given(Arrays.asList(events));
  }

  protected final void given(List<Event> events) {
    assertThat(inbox().receive(events, Map.of(), Provenance.UNKNOWN))
        .allMatch(Accepted.class::isInstance);
  }

  /** Has the events in the inbox, and applied as far as they can be. */
  protected final void givenApplied(Event... events) {
    given(events);
    Arrays.stream(events).map(Event::flowId).distinct().forEach(this::applyAll);
  }

  final ApplyRun applyAll(FlowId flow) {
    return applier().apply(flow, MANY);
  }

  protected final ApplyRun applyAll(String flow) {
    return applyAll(new FlowId(flow));
  }

  public final InboxEntry entry(Event event) {
    return inbox().find(event.eventId()).orElseThrow();
  }

  public final InboxState state(Event event) {
    return entry(event).state();
  }

  public final Optional<FlowProgress> progress(String flow) {
    return projections().find(new FlowId(flow));
  }

  public final List<Effect> effects() {
    return projections().effects(Optional.empty(), 0, MANY);
  }

  /** The events whose effects were done, in the order in which they were. */
  public final List<String> effectIds() {
    return effects().stream().map(Effect::eventId).map(EventId::value).toList();
  }
}
