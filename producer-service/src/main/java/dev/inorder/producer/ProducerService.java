package dev.inorder.producer;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.Event;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.flowtypes.FlowFolderStore;
import dev.inorder.flowtypes.FlowTypeRoutes;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.flowtypes.SqlFlowTypes.LateSchemas;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.http.server.HttpServer.Listening;
import dev.inorder.kit.operations.ApiRoutes;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.kit.service.Loop;
import dev.inorder.producer.ProducerTelemetry.TracedFlows;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.append.AdvanceRoutes;
import dev.inorder.producer.append.FlowAdvancer;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.EpochRoutes;
import dev.inorder.producer.continuity.EpochStore;
import dev.inorder.producer.continuity.FetchGate;
import dev.inorder.producer.continuity.ReaderCopyStore;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.feed.FeedHead;
import dev.inorder.producer.feed.FeedRoutes;
import dev.inorder.producer.feed.FeedStore;
import dev.inorder.producer.feed.FetchHandler;
import dev.inorder.producer.feed.ReaderPositionCache;
import dev.inorder.producer.feed.ReaderRoutes;
import dev.inorder.producer.feed.ReaderStore;
import dev.inorder.producer.inspect.FlowRoutes;
import dev.inorder.producer.inspect.OverviewRoutes;
import dev.inorder.producer.inspect.Timeline;
import dev.inorder.producer.inspect.TimelineRoutes;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.recovery.InterventionRoutes;
import dev.inorder.producer.recovery.OutboxInterventionStore;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.OutboxRoutes;
import dev.inorder.producer.relay.PairingRoutes;
import dev.inorder.producer.relay.PairingStore;
import dev.inorder.producer.relay.ProgressRoutes;
import dev.inorder.producer.relay.ProgressStore;
import dev.inorder.producer.relay.RelayRoutes;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.producer.store.VoidedTable;
import dev.inorder.producer.watch.FlowWatches;
import dev.inorder.storage.Database;
import dev.inorder.storage.service.Archiving;
import dev.inorder.storage.service.DatabaseGauges;
import dev.inorder.storage.service.OwnNameTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The wiring of the producer, from the database up to the port. */
public final class ProducerService implements AutoCloseable {
  private final InstantSource clock;
  private final Database database;
  private final SqlFlowTypes types;
  private final Outbox outbox;
  private final Dispatch dispatch;
  private final FlowWatches watches;
  private final Timeline timeline;
  private final RestoreDetector recovery;
  private final CommitNotifier notifier;
  private final DeliveryMode mode;
  private final ReaderStore readers;
  private final FeedRoutes feed;
  private final FeedHead head;
  private final DeletionWiring deletion;
  private final TimeoutWiring timeouts;
  private final HttpServer server;
  private final Optional<Archiving> archiving;
  private final Optional<Loop> comparisons;
  private final Optional<ReplicaPoller> others;

  /**
   * Starts to serve.
   *
   * @param kit told of what happens to the database and of every request
   * @throws dev.inorder.kit.database.DatabaseUnusable if the database cannot be served
   * @throws HttpServer.CannotListen if something else listens on the port
   */
  public static ProducerService start(
      ProducerSettings settings, InstantSource clock, KitTelemetry kit) {
    return start(settings, clock, kit, Listening.AT_ONCE);
  }

  /** Starts the producer of a node, which may have no port. */
  public static ProducerService start(
      ProducerSettings settings, InstantSource clock, KitTelemetry kit, Listening listening) {
    var engine = ProducerEngine.open(settings.database(), clock, kit::on);
    OwnNameTable.claim(engine.database(), settings.database(), settings.name());
    try {
      return new ProducerService(engine, settings, clock, kit, listening);
    } catch (RuntimeException e) {
      engine.database().close();
      throw e;
    }
  }

  private ProducerService(
      ProducerEngine engine,
      ProducerSettings settings,
      InstantSource clock,
      KitTelemetry kit,
      Listening listening) {
    this.clock = clock;
    database = engine.database();
    timeouts = new TimeoutWiring(engine, clock, kit);
    types =
        new SqlFlowTypes(
            database,
            LateSchemas.REFUSE,
            clock,
            outcome -> {
              kit.log().info(outcome.detail());
              timeouts.wake();
            });
    FlowFiles.register(settings.flowTypes(), types, kit.log()::warn);
    if (settings.declaresFlowTypes()) {
      new FlowFolderStore(database, clock).declare(settings.flowTypes());
    }

    timeline = new Timeline(clock);
    var telemetry = new ProducerTelemetry(kit, timeline);
    recovery = new RestoreDetector(new EpochStore(database), clock, telemetry::on);
    head = new FeedHead(engine.numbering(), telemetry::numberingFailed);
    try {
      readers = new ReaderStore(database, head);
      mode = DeliveryMode.of(settings, new DeliveryMode.Parts(engine, recovery, head, readers));
      outbox = new SqlOutbox(database);
      dispatch = engine.dispatch().apply(outbox, settings.lease());
      var flows = mode.flows();
      watches = new FlowWatches(flows::find);
      notifier = new CommitNotifier(telemetry, mode.backlog(), dispatch, watches, mode::committed);
      var self = new FetchHandler.Producer(settings.name(), new SourceId(database.identity()));
      var gate =
          new FetchGate(
              recovery,
              new ReaderCopyStore(database),
              engine.sharedClock(),
              mode::readersChanged,
              telemetry::rewound);
      feed =
          new FeedRoutes(
              new FetchHandler(
                  self,
                  new FeedStore(database, head.tail(), telemetry::served),
                  head,
                  new ReaderPositionCache(),
                  readers,
                  gate,
                  watches));
      deletion = DeletionWiring.of(engine, settings, mode, recovery, clock, kit);
      server = serve(settings, engine.sharedClock(), kit, listening);
    } catch (RuntimeException e) {
      head.close();
      throw e;
    }
    deletion.loop().start();
    timeouts.start(notifier, mode::isCompared, readers);
    archiving =
        settings
            .age()
            .map(age -> new Archiving(database, SqlOutboxArchive.ARCHIVE, age, clock, kit::on));
    comparisons = mode.start(clock, telemetry);
    others =
        engine
            .activity()
            .map(activity ->
                new ReplicaPoller(activity, this::refresh, recovery, watches, telemetry::failed));
  }

  private HttpServer serve(
      ProducerSettings settings, InstantSource sharedClock, KitTelemetry kit, Listening listening) {
    try {
      mode.readersChanged();
      var flows = mode.flows();
      var monitoring = monitoring(kit);
      var feedRoutes = feedRoutes(settings, sharedClock, kit);
      Supplier<List<Route>> routes =
          () ->
              Route.join(
                  flowRoutes(flows, sharedClock, kit),
                  deliveryRoutes(sharedClock),
                  feedRoutes,
                  deletion.routes(flows, notifier),
                  monitoring);
      return HttpServer.start(
          settings.entrance().ofSource(database.identity()), routes, kit::on, listening);
    } catch (RuntimeException e) {
      deletion.loop().close();
      throw e;
    }
  }

  private void refresh() {
    deletion.loop().wake();
    mode.refresh();
  }

  /** For applications: appending events and reading flows. */
  private List<Route> flowRoutes(Flows flows, InstantSource sharedClock, KitTelemetry kit) {
    var traced = kit.tracing().<Flows.Writer>map(tracing -> new TracedFlows(flows, tracing));
    var advancer =
        new FlowAdvancer(
            traced.orElse(flows::advance), mode.backlog(), recovery, notifier::advanced);
    return Route.join(
        new AdvanceRoutes(advancer, types, watches, readers::all, clock).routes(),
        new FlowTypeRoutes(types).routes(),
        new FlowRoutes(flows, types, dispatch, recovery, watches, readers::all, sharedClock)
            .routes());
  }

  /** For relays, and for operators who intervene in delivery. */
  private List<Route> deliveryRoutes(InstantSource sharedClock) {
    var source = new SourceId(database.identity());
    var pairing = new PairingRoutes(new PairingStore(database, sharedClock), source);
    var ledger = new ProgressStore(database);

    var interventions = new OutboxInterventionStore(database, clock, notifier::released);
    var ofRelay =
        Route.join(
            new RelayRoutes(
                    dispatch,
                    entries -> VoidedTable.find(database, entries),
                    recovery,
                    source,
                    notifier::reported)
                .routes(pairing),
            new ProgressRoutes(ledger, recovery, source, clock, notifier::heard).routes(pairing),
            pairing.routes());
    return Route.join(
        ofRelay.stream().map(mode::serve).toList(),
        new EpochRoutes(recovery, source, clock, deletion.loop()::wake).routes(),
        new OutboxRoutes(outbox, recovery, watches, clock, notifier::released).routes(),
        new InterventionRoutes(interventions).routes());
  }

  /** For readers, and for operators who look after them. */
  private List<Route> feedRoutes(
      ProducerSettings settings, InstantSource sharedClock, KitTelemetry kit) {
    var gauges =
        new ReaderGauges(kit.registry(), sharedClock, () -> readers.list(Optional.empty(), 0));
    gauges.show(readers.all().stream().map(Reader::name).collect(toSet()));
    Runnable deleted =
        () -> {
          watches.allChanged();
          mode.readersChanged();
        };
    var self = ProducerJson.object();
    settings.name().ifPresent(name -> self.put("name", name));
    self.put("source", database.identity()).put("relay", mode instanceof DeliveryMode.WithRelay);
    return Route.join(
        feed.routes(),
        new ReaderRoutes(readers, self, settings.entrance(), recovery, sharedClock, deleted)
            .routes());
  }

  /** Registers the gauges, and returns the routes for the console, metrics and health. */
  private List<Route> monitoring(KitTelemetry kit) {
    var gauges = new ProducerGauges(kit.registry(), clock);
    gauges.show(mode.overview());
    mode.show(gauges, dispatch);
    gauges.show(recovery);
    gauges.showTruncatedFlows(database, kit.log());
    DatabaseGauges.register(kit, () -> List.of(database));
    return Route.join(
        new OverviewRoutes(mode.overview(), dispatch, recovery, clock, mode::describe).routes(),
        new TimelineRoutes(timeline).routes(),
        new ApiRoutes(ProducerService.class, Event.class, FlowTypeRoutes.class).routes(),
        new OperationsRoutes(kit.registry(), database::fault, this::details).routes());
  }

  /** The warnings that a readiness response includes although the producer is ready. */
  private Map<String, Integer> details() {
    int quarantined = dispatch.quarantinedFlows();
    return quarantined == 0 ? Map.of() : Map.of("quarantined_flows", quarantined);
  }

  /** Why it is not ready, if it is not. */
  public Optional<String> fault() {
    return database.fault();
  }

  /** {@code POST /readers/{name}/fetch} for a consumer in the same process. */
  public Response fetch(String reader, byte[] body) throws InterruptedException {
    return feed.fetchLocally(reader, body);
  }

  /** An application in this process has committed events. It returns at once. */
  public void appended() {
    head.announce();
  }

  public Database database() {
    return database;
  }

  int watchedFlows() {
    return watches.flows();
  }

  public int port() {
    return server.port();
  }

  public List<Route> routes() {
    return server.routes();
  }

  @Override
  public void close() {
    timeouts.close();
    notifier.close();
    head.close();
    timeline.close();
    server.close();
    archiving.ifPresent(Archiving::close);
    deletion.loop().close();
    others.ifPresent(ReplicaPoller::close);
    comparisons.ifPresent(Loop::close);
    database.close();
  }
}
