package dev.inorder.producer.program;

import dev.inorder.event.Event;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.http.HttpServer;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.ApiRoutes;
import dev.inorder.kit.operations.DatabaseGauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.kit.postgres.PostgresDatabase;
import dev.inorder.kit.program.Archiving;
import dev.inorder.kit.program.Storage;
import dev.inorder.kit.sqlite.SqliteDatabase;
import dev.inorder.producer.Advancing;
import dev.inorder.producer.Backlog;
import dev.inorder.producer.Flows;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.Recovery;
import dev.inorder.producer.Redelivering;
import dev.inorder.producer.Timeline;
import dev.inorder.producer.Watches;
import dev.inorder.producer.dispatch.Dispatch;
import dev.inorder.producer.dispatch.LocalDispatch;
import dev.inorder.producer.http.AdvanceRoutes;
import dev.inorder.producer.http.EpochRoutes;
import dev.inorder.producer.http.FlowRoutes;
import dev.inorder.producer.http.InterventionRoutes;
import dev.inorder.producer.http.OutboxRoutes;
import dev.inorder.producer.http.OverviewRoutes;
import dev.inorder.producer.http.PairingRoutes;
import dev.inorder.producer.http.ProgressRoutes;
import dev.inorder.producer.http.RelayRoutes;
import dev.inorder.producer.http.TimelineRoutes;
import dev.inorder.producer.store.OutboxArchive;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.store.ServerClock;
import dev.inorder.producer.store.SharedActivity;
import dev.inorder.producer.store.SharedDispatch;
import dev.inorder.producer.store.SqlAppliedLedger;
import dev.inorder.producer.store.SqlEpochs;
import dev.inorder.producer.store.SqlFlows;
import dev.inorder.producer.store.SqlOutbox;
import dev.inorder.producer.store.SqlOutboxInterventions;
import dev.inorder.producer.store.SqlOverview;
import dev.inorder.producer.store.SqlPairings;
import dev.inorder.types.FlowFiles;
import dev.inorder.types.http.FlowTypeRoutes;
import dev.inorder.types.store.SqlFlowTypes;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The wiring of the producer, from the database up to the port. */
public final class ProducerService implements AutoCloseable {
  private final Database database;
  private final AfterCommit afterCommit;
  private final Timeline timeline;
  private final HttpServer server;
  private final Optional<Archiving> archiving;
  private final Optional<OtherProcesses> others;

  private ProducerService(
      Database database,
      AfterCommit afterCommit,
      Timeline timeline,
      HttpServer server,
      Optional<Archiving> archiving,
      Optional<OtherProcesses> others) {
    this.database = database;
    this.afterCommit = afterCommit;
    this.timeline = timeline;
    this.server = server;
    this.archiving = archiving;
    this.others = others;
  }

  /**
   * Starts to serve.
   *
   * @param kit told of what happens to the database and of every request
   * @throws dev.inorder.kit.database.DatabaseUnusable if the database cannot be served
   * @throws HttpServer.CannotListen if something else listens on the port
   */
  public static ProducerService start(
      ProducerSettings settings, InstantSource clock, KitTelemetry kit) {
    var database = open(settings.database(), clock, kit);
    try {
      return start(settings, clock, kit, database);
    } catch (RuntimeException e) {
      database.close();
      throw e;
    }
  }

  private static Database open(Storage storage, InstantSource clock, KitTelemetry kit) {
    return switch (storage) {
      case Storage.LocalFile(var file) ->
          SqliteDatabase.open(file, ProducerSchema.SQLITE, clock, kit::on);
      case Storage.Server(var url) ->
          PostgresDatabase.open(url, ProducerSchema.POSTGRES, clock, kit::on);
    };
  }

  private static Dispatch dispatch(
      ProducerSettings settings, InstantSource clock, Database database, Outbox outbox) {
    return database.isShared()
        ? new SharedDispatch(database, new ServerClock(database), settings.lease())
        : new LocalDispatch(outbox, clock, RandomGenerator.getDefault(), settings.lease());
  }

  private static ProducerService start(
      ProducerSettings settings, InstantSource clock, KitTelemetry kit, Database database) {
    var types =
        new SqlFlowTypes(
            database,
            SqlFlowTypes.LateSchemas.REFUSE,
            clock,
            outcome -> kit.log().info(outcome.detail()));
    FlowFiles.register(settings.flowTypes(), types);
    var flows = new SqlFlows(database, clock);
    var outbox = new SqlOutbox(database);
    var ledger = new SqlAppliedLedger(database);
    var backlog = new Backlog(settings.backlogLimit(), outbox.countToSend());
    var dispatch = dispatch(settings, clock, database, outbox);
    var watches = new Watches(flows);
    var timeline = new Timeline(clock);
    var telemetry = new ProducerTelemetry(kit, timeline);
    var afterCommit = new AfterCommit(telemetry, backlog, dispatch, watches);
    var traced = kit.tracing().<Flows>map(tracing -> new TracedFlows(flows, tracing));
    var recovery = new Recovery(new SqlEpochs(database), clock, telemetry::on);
    var advancing = new Advancing(traced.orElse(flows), backlog, recovery, afterCommit::advanced);
    var redelivering = new Redelivering(outbox, watches, clock, afterCommit::released);
    var interventions = new SqlOutboxInterventions(database, clock, afterCommit::released);
    var source = new SourceId(database.identity());
    var pairing = new PairingRoutes(new SqlPairings(database, clock), source);
    var overview = new SqlOverview(database);
    var gauges = new ProducerGauges(kit.registry(), clock);
    gauges.show(overview);
    gauges.show(backlog);
    gauges.show(dispatch);
    gauges.show(recovery);
    DatabaseGauges.register(kit, () -> List.of(database));
    var routes =
        Stream.of(
                new AdvanceRoutes(advancing, types, watches, clock).routes(),
                new FlowTypeRoutes(types).routes(),
                new FlowRoutes(flows, types, dispatch, recovery, watches).routes(),
                new OverviewRoutes(overview, dispatch, recovery, clock).routes(),
                new TimelineRoutes(timeline).routes(),
                new RelayRoutes(dispatch, interventions, recovery, source, afterCommit::reported)
                    .routes(pairing),
                new ProgressRoutes(ledger, recovery, source, clock, afterCommit::heard)
                    .routes(pairing),
                pairing.routes(),
                new EpochRoutes(recovery, source).routes(),
                new OutboxRoutes(outbox, redelivering).routes(),
                new InterventionRoutes(interventions).routes(),
                new ApiRoutes(ProducerService.class, Event.class, FlowTypeRoutes.class).routes(),
                new OperationsRoutes(kit.registry(), database::fault, () -> details(dispatch))
                    .routes())
            .flatMap(List::stream)
            .toList();
    var server = HttpServer.start(settings.entrance(), routes, kit::on);
    var archiving =
        settings
            .age()
            .map(age -> Archiving.start(database, OutboxArchive.of(database), age, clock, kit::on));
    Optional<OtherProcesses> others =
        database.isShared()
            ? Optional.of(
                new OtherProcesses(
                    new SharedActivity(database),
                    outbox,
                    backlog,
                    recovery,
                    watches,
                    telemetry::failed))
            : Optional.empty();
    return new ProducerService(database, afterCommit, timeline, server, archiving, others);
  }

  /** What whoever asks for readiness should know, though the producer is ready. */
  private static Map<String, Integer> details(Dispatch dispatch) {
    int quarantined = dispatch.quarantinedFlows();
    return quarantined == 0 ? Map.of() : Map.of("quarantined_flows", quarantined);
  }

  public int port() {
    return server.port();
  }

  /** All that it can be asked. */
  public List<Route> routes() {
    return server.routes();
  }

  @Override
  public void close() {
    afterCommit.close();
    timeline.close();
    server.close();
    archiving.ifPresent(Archiving::close);
    others.ifPresent(OtherProcesses::close);
    database.close();
  }
}
