package dev.inorder.consumer.program;

import dev.inorder.consumer.ApplyLoop;
import dev.inorder.consumer.Applying;
import dev.inorder.consumer.ChangeFeed;
import dev.inorder.consumer.Inbox;
import dev.inorder.consumer.Origin;
import dev.inorder.consumer.Overview;
import dev.inorder.consumer.ReceiveOutcome;
import dev.inorder.consumer.ReceiveOutcome.Accepted;
import dev.inorder.consumer.UnhandledFeed;
import dev.inorder.consumer.http.ActRoutes;
import dev.inorder.consumer.http.ApplyRoutes;
import dev.inorder.consumer.http.ChangeRoutes;
import dev.inorder.consumer.http.IdentityRoutes;
import dev.inorder.consumer.http.InboxRoutes;
import dev.inorder.consumer.http.InterventionRoutes;
import dev.inorder.consumer.http.OverviewRoutes;
import dev.inorder.consumer.http.ProjectionRoutes;
import dev.inorder.consumer.http.SchemaRoutes;
import dev.inorder.consumer.http.SubscriptionFlowRoutes;
import dev.inorder.consumer.store.ConsumerId;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.consumer.store.InboxArchive;
import dev.inorder.consumer.store.InterventionChanges;
import dev.inorder.consumer.store.SqlActs;
import dev.inorder.consumer.store.SqlApplier;
import dev.inorder.consumer.store.SqlChanges;
import dev.inorder.consumer.store.SqlInbox;
import dev.inorder.consumer.store.SqlInboxInterventions;
import dev.inorder.consumer.store.SqlOrigin;
import dev.inorder.consumer.store.SqlOverview;
import dev.inorder.consumer.store.SqlProjections;
import dev.inorder.consumer.store.SqlSchemas;
import dev.inorder.consumer.store.SqlSourceQueue;
import dev.inorder.consumer.store.SqlUnhandled;
import dev.inorder.consumer.subscription.Runners;
import dev.inorder.consumer.subscription.SourceQueue;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.postgres.PostgresDatabase;
import dev.inorder.kit.program.Archiving;
import dev.inorder.kit.program.Storage;
import dev.inorder.kit.sqlite.SqliteDatabase;
import dev.inorder.types.store.SqlFlowTypes;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What belongs to one source, from its file up to its routes. */
record Lane(
    Storage storage,
    Database database,
    Origin origin,
    SqlFlowTypes types,
    SourceQueue queue,
    Overview overview,
    ChangeFeed feed,
    SqlUnhandled unhandledFlows,
    Optional<ApplyLoop> loop,
    Optional<Archiving> archiving,
    Optional<OtherProcesses> others,
    List<Route> routes)
    implements AutoCloseable {

  /** A database and where it is, which names its schema. */
  private record Opened(Storage storage, Database database) {
    static Opened of(Storage storage, InstantSource clock, KitTelemetry kit) {
      return switch (storage) {
        case Storage.LocalFile(var file) ->
            new Opened(storage, SqliteDatabase.open(file, ConsumerSchema.SQLITE, clock, kit::on));
        case Storage.Server(var url) -> {
          var database = PostgresDatabase.open(url, ConsumerSchema.POSTGRES, clock, kit::on);
          yield new Opened(new Storage.Server(database.place()), database);
        }
      };
    }
  }

  /** What the lanes of a consumer have in common. */
  record Shared(
      ConsumerSettings settings,
      InstantSource clock,
      KitTelemetry kit,
      ConsumerTelemetry telemetry,
      Runners runners) {}

  static Lane open(Storage storage, Shared shared) {
    var opened = Opened.of(storage, shared.clock, shared.kit);
    try {
      return on(opened, shared);
    } catch (RuntimeException e) {
      opened.database.close();
      throw e;
    }
  }

  private static Lane on(Opened opened, Shared shared) {
    var settings = shared.settings;
    var clock = shared.clock;
    var kit = shared.kit;
    var telemetry = shared.telemetry;
    var database = opened.database;
    var schemas = new SqlSchemas(database);
    schemas.supportUndecided(settings.schemas());
    var inbox = new SqlInbox(database, settings.limits(), clock);
    var origin = new SqlOrigin(database, clock);
    var acts = new SqlActs(database);
    var feed = new ChangeFeed(new InterventionChanges(database, new SqlChanges(database)));
    var applier =
        new SqlApplier(
            database,
            clock,
            round -> {
              telemetry.on(round);
              shared.runners.applied();
              feed.changed();
            });
    var interventions = new SqlInboxInterventions(database, applier, clock);
    var overview = new SqlOverview(database);
    Optional<ApplyLoop> loop =
        switch (settings.apply()) {
          case AUTO -> Optional.of(ApplyLoop.start(applier, inbox, clock, telemetry::on));
          case MANUAL -> Optional.empty();
        };
    var types =
        new SqlFlowTypes(
            database,
            SqlFlowTypes.LateSchemas.OMIT,
            clock,
            outcome -> {
              kit.log().info(outcome.detail());
              loop.filter(_ -> outcome.isWritten()).ifPresent(ApplyLoop::lookAgain);
            });
    var routes =
        Stream.of(
                inboxRoutes(inbox, telemetry, loop),
                new InterventionRoutes(
                        interventions,
                        flow -> {
                          feed.changed();
                          loop.ifPresent(apply -> apply.received(List.of(flow)));
                        })
                    .routes(),
                new ApplyRoutes(new Applying(applier, inbox), acts, clock).routes(),
                new ActRoutes(acts).routes(),
                new OverviewRoutes(overview, clock).routes(),
                new SchemaRoutes(schemas, clock, () -> loop.ifPresent(ApplyLoop::lookAgain))
                    .routes())
            .flatMap(List::stream)
            .toList();
    var archiving =
        settings
            .age()
            .map(age -> Archiving.start(database, InboxArchive.of(database), age, clock, kit::on));
    Optional<OtherProcesses> others =
        database.isShared()
            ? Optional.of(new OtherProcesses(database, feed, loop, shared.runners, telemetry::on))
            : Optional.empty();
    return new Lane(
        opened.storage,
        database,
        origin,
        types,
        new SqlSourceQueue(database, origin, clock),
        overview,
        feed,
        new SqlUnhandled(database, clock),
        loop,
        archiving,
        others,
        routes);
  }

  /** All its routes. Some need the subscriptions, which exist only once the first lane does. */
  List<Route> routes(Subscriptions subscriptions) {
    var flows = new SubscriptionFlowRoutes(subscriptions, queue);
    var changes = new SqlChanges(database);
    var unhandled = new UnhandledFeed(() -> unhandledFlows.list(subscriptions.list()));
    Consumer<String> unknownPosition =
        position -> {
          if (changes.lacks(position)) {
            subscriptions.refillBegins(queue);
          }
        };
    var id =
        switch (storage) {
          case Storage.LocalFile(var file) -> ConsumerId.inFile(database, file);
          case Storage.Server _ -> ConsumerId.onServer(database);
        };
    var all =
        Stream.of(
            routes,
            new ProjectionRoutes(new SqlProjections(database), types, flows::progressOf).routes(),
            new ChangeRoutes(feed, unhandled, origin, unknownPosition).routes(),
            flows.routes());
    return new IdentityRoutes(id).around(all.flatMap(List::stream));
  }

  /** Ends what nobody asks for any more. */
  @Override
  public void close() {
    others.ifPresent(OtherProcesses::close);
    archiving.ifPresent(Archiving::close);
    loop.ifPresent(ApplyLoop::close);
    database.close();
  }

  private static List<Route> inboxRoutes(
      Inbox inbox, ConsumerTelemetry telemetry, Optional<ApplyLoop> loop) {
    return new InboxRoutes(
            inbox,
            (outcomes, traces, voided) -> {
              telemetry.on(outcomes, traces);
              loop.ifPresent(apply -> apply.received(toApply(outcomes, voided)));
            })
        .routes();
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
