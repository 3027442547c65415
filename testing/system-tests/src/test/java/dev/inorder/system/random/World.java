package dev.inorder.system.random;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Prerequisite;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.system.handlers.LibraryWorker;
import dev.inorder.system.handlers.ReceiverLog;
import dev.inorder.system.handlers.SqlWorker;
import dev.inorder.system.wire.FaultProxy;
import dev.inorder.system.workers.Adapter;
import dev.inorder.system.workers.Packages;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** Two producers with their relays, and two replicas of one consumer. */
final class World extends Stage {
  static final String FILTERED = "filtered";
  static final String KAFKA = "kafka";
  static final List<String> SUBSCRIPTIONS = List.of(ALL, FILTERED, WEBHOOK, KAFKA);

  final Database consumerDb = new Database(server, "stock", "inbox");
  final List<Site> sites = new ArrayList<>();
  final List<Source> sources = new ArrayList<>();

  /** The sources that the consumer accepts. The events of the others wait at their producer. */
  final List<Source> added = new CopyOnWriteArrayList<>();

  final KafkaBroker broker = own(KafkaBroker.begin());

  /** The member {@code webhook} or {@code kafka} of the subscriptions that have one. */
  final Map<String, String> destinations = new HashMap<>();

  private volatile List<URI> balanced = List.of();

  World(Path folder, long seed) {
    super(folder, seed);
  }

  @Override
  List<Application> applications() {
    return sources.stream().map(Source::application).toList();
  }

  @Override
  List<Inbox> inboxes() {
    return added.stream().map(this::inbox).toList();
  }

  @Override
  List<Subscriber> subscribers() {
    return inboxes().stream()
        .flatMap(inbox ->
            Stream.of(
                new Subscriber(this, inbox, ALL, Subscriber.WILDCARD),
                filtered(inbox),
                new Subscriber(this, inbox, WEBHOOK, Subscriber.WILDCARD),
                new Subscriber(this, inbox, KAFKA, Subscriber.WILDCARD)))
        .toList();
  }

  Subscriber filtered(Inbox inbox) {
    return new Subscriber(
        this,
        inbox,
        FILTERED,
        event ->
            event.kind().value().startsWith(Catalog.TYPE)
                && !event.kind().value().equals(Catalog.NOTED));
  }

  /** At either replica. */
  Inbox inbox(Source source) {
    return new Inbox(
        "the inbox of " + source,
        () -> sites.get(ThreadLocalRandom.current().nextInt(sites.size())).client(Service.CONSUMER),
        InboxTables.of(
            consumerDb,
            source.equals(added.getFirst())
                ? "inbox"
                : PostgresUrl.schemaOfSource("inbox", source.id())),
        source.id(),
        source::producer,
        source.database(),
        source.application()::events,
        () -> Edge.lastSeqs(source.application().events()));
  }

  @Override
  Map<String, Function<String, JsonNode>> deletingLists() {
    Map<String, Function<String, JsonNode>> lists = new HashMap<>();
    for (var source : added) {
      lists.put(
          "the outbox of " + source, query -> source.producer().get("/outbox?" + query).body());
      lists.put(inbox(source).name(), query -> inbox(source).get("/inbox?" + query + "&"));
    }
    return lists;
  }

  @Override
  Map<String, String> contents() {
    return Stream.concat(Stream.of(consumerDb), added.stream().map(Source::database))
        .collect(toMap(Database::name, Database::dump));
  }

  /**
   * Starts everything but the workers. The applications are stopped. Only the given services get
   * processes.
   */
  void start(Service... processes) throws SQLException {
    startServices(processes);
    for (var site : sites) {
      var producer = site.client(Service.PRODUCER);
      put(producer, "/flow-types/" + Catalog.TYPE, catalog.nextType());
      put(producer, "/flow-types/" + Checkout.TYPE, Checkout.DEFINITION);
      var application = own(new Application(site.database(), catalog, random));
      sources.add(
          new Source(producer.get("/epoch").body().path("source").asText(), site, application));
    }
    consumerDb.run("CREATE SCHEMA app AUTHORIZATION app; " + WORKER_SETUP);
    put(anyConsumer(), "/flow-types/" + Catalog.TYPE, catalog.nextType());
    put(anyConsumer(), "/flow-types/" + Checkout.TYPE, Checkout.DEFINITION);
    put(anyConsumer(), "/subscriptions/" + ALL, "{}");
    subscribe(catalog.nextFilter());
    catalog.useNextVersion();
    catalog.useNextKind();
    var topic = new ScratchTopic(broker, "events").create();
    logs.put(KAFKA, () -> ReceiverLog.read(topic));
    destinations.put(KAFKA, "\"kafka\":{\"topic\":\"events\",\"timeout_ms\":3000}");
    destinations.put(WEBHOOK, startReceiver(anyConsumer()));
    destinations.forEach(
        (name, member) -> put(anyConsumer(), "/subscriptions/" + name, "{" + member + "}"));
    deliverFirstEvents();
    replays.start();
  }

  /** Declares the kinds of a definition in SQL, as handlers do. */
  void subscribe(String filter) throws SQLException {
    var sql =
        "SELECT inbox.subscribe(?, ARRAY(SELECT json_array_elements_text(?::json -> 'kinds')), 'now')";
    assertThat(consumerDb.run(sql, FILTERED, filter)).singleElement().isIn("created", "updated");
  }

  /** One for each language. Those of the packages get a random driver or ORM at each start. */
  void startLibraryWorkers() {
    startWorker(LibraryWorker.class, consumerDb, ALL + "," + FILTERED, "");
    if (Packages.areBuilt()) {
      for (var adapters : List.of(Adapter.ofPython(), Adapter.ofTypeScript())) {
        startWorker(seed -> commandOf(adapters, seed), consumerDb, ALL + "," + FILTERED, "");
      }
    } else {
      Prerequisite.reportMissing(Packages.NEEDED);
    }
  }

  private static List<String> commandOf(List<Adapter> adapters, long seed) {
    var adapter = adapters.get(Math.floorMod(seed, adapters.size()));
    System.out.println("a worker starts on " + adapter);
    return adapter.command();
  }

  void startSqlWorker(SqlWorker.Mode mode) {
    startWorker(SqlWorker.class, consumerDb, ALL + "," + FILTERED, mode.name());
  }

  /**
   * Has the balancer send requests only to the replicas of these sites. With none, it holds them.
   */
  void balance(List<Site> among) {
    balanced = among.stream().map(site -> site.client(Service.CONSUMER).url()).toList();
  }

  Site otherThan(Site site) {
    return sites.get(1 - sites.indexOf(site));
  }

  Client anyConsumer() {
    return anyOf(sites).client(Service.CONSUMER);
  }

  private void startServices(Service... processes) {
    server.query(Database.ROLES);
    consumerDb.create();
    var balancer = own(new FaultProxy(this::nextReplica));
    var surroundings = surroundings("").with(Map.of("CONSUMER_KAFKA", broker.address()));
    for (var name : List.of("orders", "billing")) {
      var database = new Database(server, name, "outbox");
      database.create();
      var site = own(new Site(surroundings, database, consumerDb, balancer.url(), processes));
      sites.add(site);
      site.start(Service.PRODUCER);
      site.start(Service.CONSUMER);
    }
    balance(sites);
    sites.forEach(site -> site.start(Service.RELAY));
    sites.forEach(site -> site.client(Service.RELAY));
  }

  /** The consumer accepts the first source that delivers, while the other's relay is idle. */
  private void deliverFirstEvents() {
    var first = anyOf(sources);
    first.application().start();
    var consumer = anyConsumer();
    await("the first source delivers")
        .until(() -> consumer.get("/sources").body().toString().contains(first.id()));
    first.application().stop();
    added.add(first);
  }

  private URI nextReplica() {
    var replicas = balanced;
    while (replicas.isEmpty()) {
      LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
      replicas = balanced;
    }
    return replicas.get(ThreadLocalRandom.current().nextInt(replicas.size()));
  }
}
