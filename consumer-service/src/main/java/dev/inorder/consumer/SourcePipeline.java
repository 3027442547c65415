package dev.inorder.consumer;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.ApplyLoop;
import dev.inorder.consumer.apply.ApplyRoutes;
import dev.inorder.consumer.apply.ManualApplier;
import dev.inorder.consumer.apply.SchemaRoutes;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.BookmarkStore;
import dev.inorder.consumer.continuity.RestoredTypeTable;
import dev.inorder.consumer.continuity.SqlProgressPositions;
import dev.inorder.consumer.inbox.InboxRoutes;
import dev.inorder.consumer.inbox.SqlInboxArchive;
import dev.inorder.consumer.inspect.OverviewRoutes;
import dev.inorder.consumer.inspect.OverviewStore;
import dev.inorder.consumer.inspect.ProjectionRoutes;
import dev.inorder.consumer.inspect.ProjectionStore;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.progress.ChangeFeed;
import dev.inorder.consumer.progress.ChangeRoutes;
import dev.inorder.consumer.progress.SqlChanges;
import dev.inorder.consumer.progress.SqlUnhandled;
import dev.inorder.consumer.progress.UnhandledFeed;
import dev.inorder.consumer.recovery.InboxInterventionStore;
import dev.inorder.consumer.recovery.InterventionRoutes;
import dev.inorder.consumer.registry.SourceRegistry;
import dev.inorder.consumer.retention.OwnErasureRoutes;
import dev.inorder.consumer.retention.OwnErasureStore;
import dev.inorder.consumer.retention.SqlInboxLedger;
import dev.inorder.consumer.retention.SqlSubscriptionHolds;
import dev.inorder.consumer.source.IdentityRoutes;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.OperatorActionStore;
import dev.inorder.consumer.subscription.SubscriptionFlowRoutes;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.KindHistoryTable;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners;
import dev.inorder.consumer.upstream.ParkingRoutes;
import dev.inorder.consumer.upstream.ParkingStore;
import dev.inorder.consumer.upstream.SqlFastPage;
import dev.inorder.consumer.upstream.StoredPage;
import dev.inorder.consumer.upstream.UpstreamStore;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.flowtypes.SqlFlowTypes.LateSchemas;
import dev.inorder.flowtypes.retention.DeletionStore;
import dev.inorder.flowtypes.retention.DeletionTelemetry;
import dev.inorder.flowtypes.retention.EventDeleter;
import dev.inorder.flowtypes.retention.RetentionRoutes;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.storage.Database;
import dev.inorder.storage.service.Archiving;
import dev.inorder.storage.service.Storage;
import dev.inorder.types.Registration;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The wiring of one source: its database, stores, background loops and routes. */
final class SourcePipeline implements SourceRegistry.Pipeline {
  private static final Duration LONGEST_APPLY = Duration.ofSeconds(10);

  final ConsumerEngine engine;
  final OverviewStore overview;
  final ChangeFeed feed;
  final EventDeleter deleting;
  private final Shared shared;
  private final Database database;
  private final QueueStore queue;
  private final SqlFlowTypes types;
  private final OriginStore origin;
  private final SchemaStore schemas;
  private final SqlApplier applier;
  private final Optional<ApplyLoop> loop;
  private final Optional<Archiving> archiving;
  private final Optional<ReplicaPoller> others;

  /**
   * The objects that all pipelines of a consumer share.
   *
   * @param subscriptions complete once the declared ones exist, which nothing may be deleted before
   */
  record Shared(
      ConsumerSettings settings,
      InstantSource clock,
      KitTelemetry kit,
      ConsumerTelemetry telemetry,
      SubscriptionRunners runners,
      DeletionTelemetry deletions,
      CompletableFuture<Subscriptions> subscriptions) {}

  static SourcePipeline open(Storage storage, Shared shared) {
    var engine = ConsumerEngine.open(storage, shared.settings, shared.clock, shared.kit::on);
    try {
      return new SourcePipeline(engine, shared);
    } catch (RuntimeException e) {
      engine.database().close();
      throw e;
    }
  }

  /** Opens the pipeline of another source, in a file or schema beside this one. */
  SourcePipeline openBeside(String key) {
    return open(engine.storage().beside(key), shared);
  }

  private SourcePipeline(ConsumerEngine engine, Shared shared) {
    this.engine = engine;
    this.shared = shared;
    var clock = shared.clock;
    var telemetry = shared.telemetry;
    database = engine.database();
    RestoredTypeTable.watch(database);
    schemas = new SchemaStore(database);
    schemas.supportUndecided(shared.settings.schemas());
    origin = new OriginStore(database, clock);
    types = new SqlFlowTypes(database, LateSchemas.OMIT, clock, this::registered);
    queue = new QueueStore(database, origin, clock, shared.runners::queued);
    overview = new OverviewStore(database);
    feed = new ChangeFeed(new SqlChanges(new SqlProgressPositions(database)));
    applier = new SqlApplier(database, clock, round -> applied(round, List.of()));
    deleting = new EventDeleter(deletions(), shared.settings.retention(), clock, shared.deletions);

    loop =
        switch (shared.settings.apply()) {
          case AUTO -> Optional.of(ApplyLoop.start(applier, engine.inbox(), clock, telemetry::on));
          case MANUAL -> Optional.empty();
        };
    archiving =
        shared
            .settings
            .age()
            .map(age ->
                new Archiving(database, SqlInboxArchive.ARCHIVE, age, clock, shared.kit::on));
    others =
        engine
            .activity()
            .map(
                activity -> new ReplicaPoller(activity, feed, loop, shared.runners, telemetry::on));
    var _ = shared.subscriptions.thenRun(deleting::start);
  }

  @Override
  public Database database() {
    return database;
  }

  @Override
  public OriginStore origin() {
    return origin;
  }

  @Override
  public SqlFlowTypes types() {
    return types;
  }

  @Override
  public QueueStore queue() {
    return queue;
  }

  @Override
  public boolean isShared() {
    return engine.activity().isPresent();
  }

  @Override
  public boolean isUnused() {
    return origin.source().isEmpty()
        && !origin.hasAnonymousEvents()
        && overview.totals().accepted() == 0;
  }

  private DeletionStore deletions() {
    var identity = database.identity();
    return new DeletionStore(
        database,
        () ->
            new SqlInboxLedger(
                database,
                applier,
                shared.clock,
                new SqlSubscriptionHolds(shared.subscriptions.join().list(), identity)));
  }

  @Override
  public List<Route> routes(Subscriptions subscriptions) {
    var clock = shared.clock;
    var actions = new OperatorActionStore(database);
    var interventions = new InboxInterventionStore(database, applier, clock);
    var flows = new SubscriptionFlowRoutes(subscriptions, queue);
    var routes =
        Route.join(
            new InboxRoutes(engine.inbox(), this::received).routes(),
            new InterventionRoutes(interventions, actions, this::intervened).routes(),
            new ApplyRoutes(new ManualApplier(applier, engine.inbox()), actions, clock).routes(),
            new OverviewRoutes(overview, clock).routes(),
            new RetentionRoutes(deleting, clock).routes(),
            new OwnErasureRoutes(new OwnErasureStore(engine.inbox(), applier)).routes(),
            new SchemaRoutes(schemas, clock, () -> loop.ifPresent(ApplyLoop::lookAgain)).routes(),
            new ProjectionRoutes(new ProjectionStore(database), types, flows::progressOf).routes(),
            changeRoutes(subscriptions),
            new ParkingRoutes(new ParkingStore(database, clock)).routes(),
            flows.routes());
    return new IdentityRoutes(engine.id()).around(routes.stream());
  }

  private List<Route> changeRoutes(Subscriptions subscriptions) {
    var changes = new SqlProgressPositions(database);

    Consumer<String> unknownPosition =
        position -> {
          if (changes.lacks(position)) {
            changes.recordRollback(position);
            subscriptions.refillBegins(queue);
          }
        };
    return new ChangeRoutes(feed, unhandled(subscriptions), origin, bookmarks(), unknownPosition)
        .routes();
  }

  BookmarkStore bookmarks() {
    return new BookmarkStore(database, engine.storage().describe(), KindHistoryTable::rollBackTo);
  }

  private UnhandledFeed unhandled(Subscriptions subscriptions) {
    var flows = new SqlUnhandled(database, shared.clock);
    return new UnhandledFeed(() -> flows.list(subscriptions.list()));
  }

  UpstreamStore upstreamInbox(Subscriptions subscriptions) {
    // Only SQL workers gain if a page queues its events, and they need PostgreSQL.
    var fast =
        new SqlFastPage(
            engine.inbox(),
            applier,
            queue,
            engine.policy().sqlWorkers().isPresent()
                ? subscriptions.store()::definitions
                : () -> SubscriptionStore.Listed.NONE,
            cause ->
                shared
                    .kit
                    .log()
                    .warn(
                        "the fast path failed in {}; using the general path for a minute",
                        engine.storage().describe(),
                        cause));
    return new UpstreamStore(
        engine.inbox(),
        engine.storage().describe(),
        unhandled(subscriptions)::flows,
        loop.map(ignored -> fast));
  }

  /** Announces a stored page, and returns when it is applied or after a timeout. */
  void fetched(StoredPage kept) throws InterruptedException {
    shared.telemetry.on(kept.outcomes(), kept.contexts());
    if (kept.applied().isPresent()) {
      applied(kept.applied().get().round(), kept.applied().get().caughtUp());
      return;
    }
    var left = toApply(kept.outcomes(), kept.voided());
    if (loop.isPresent() && !left.isEmpty()) {
      loop.get().received(left);
      loop.get().awaitIdle(LONGEST_APPLY);
    }
  }

  private void received(
      List<ReceiveOutcome> outcomes, Map<EventId, EventContext> contexts, Set<Event> voided) {
    shared.telemetry.on(outcomes, contexts);
    loop.ifPresent(apply -> apply.received(toApply(outcomes, voided)));
  }

  private void applied(ApplyEvent.Round round, List<QueueStore.CaughtUp> caughtUp) {
    shared.telemetry.on(round);
    shared.runners.applied(caughtUp);
    feed.changed();
    if (round.runs().stream().anyMatch(run -> run.stopped() instanceof StepOutcome.Erasing)) {
      deleting.wake();
    }
  }

  private void intervened(FlowId flow) {
    feed.changed();
    loop.ifPresent(apply -> apply.received(List.of(flow)));
  }

  private void registered(Registration outcome) {
    shared.kit.log().info(outcome.detail());
    if (outcome.isWritten()) {
      loop.ifPresent(ApplyLoop::lookAgain);
    }
  }

  /** Stops the loops and closes the database. */
  @Override
  public void close() {
    others.ifPresent(ReplicaPoller::close);
    archiving.ifPresent(Archiving::close);
    deleting.close();
    loop.ifPresent(ApplyLoop::close);
    database.close();
  }

  private static Set<FlowId> toApply(List<ReceiveOutcome> outcomes, Set<Event> voided) {
    Set<FlowId> flows = new LinkedHashSet<>();
    for (var outcome : outcomes) {
      if (outcome instanceof Accepted(var event)) {
        flows.add(event.flowId());
      }
    }
    voided.forEach(event -> flows.add(event.flowId()));
    return flows;
  }
}
