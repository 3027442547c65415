package dev.inorder.system.random;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Event;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.system.handlers.Decisions.Range;
import dev.inorder.system.handlers.EntryTable;
import dev.inorder.system.handlers.LibraryWorker;
import dev.inorder.system.handlers.Slot;
import dev.inorder.system.handlers.SqlWorker;
import dev.inorder.system.wire.FeedLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A saga of three nodes on PostgreSQL, and a fourth on SQLite that joins late. Every fetch goes
 * through a proxy. Only payments has no retention, so only an erasure can remove a payload there.
 *
 * <pre>
 * orders (two replicas) -> payments -> shipping (only charges) -> orders
 * orders -> shipping
 * orders, payments, and shipping from now on -> audit (webhooks)
 * </pre>
 */
final class Network extends Stage {
  final Peer orders = peer("orders", ALL);
  final Peer payments = peer("payments", EntryTable.SAGA);
  final Peer shipping = peer("shipping", ALL, EntryTable.SAGA);
  final Peer audit = new Peer("audit", Optional.empty(), List.of(WEBHOOK));

  /** Those that have been started. */
  final List<Peer> peers = new ArrayList<>(List.of(orders, payments, shipping));

  final List<Edge> edges = new CopyOnWriteArrayList<>();
  final FeedLinks links;
  final Deployments deployments = new Deployments(this);
  final ProgressWatch watch = new ProgressWatch(edges);

  private final Map<Peer, Slot> workerOf = new HashMap<>();
  private final List<Application> applications = new ArrayList<>();

  Network(Path folder, long seed) {
    super(folder, seed);
    this.links = own(new FeedLinks(seed));
    for (var peer : List.of(orders, payments, shipping, audit)) {
      own(peer).addReplica(surroundings(peer.name));
    }
    orders.addReplica(surroundings("orders-2"));
    payments.keepEverything();
  }

  @Override
  List<Application> applications() {
    return applications;
  }

  @Override
  List<Inbox> inboxes() {
    return edges.stream().map(Edge::inbox).toList();
  }

  @Override
  List<Subscriber> subscribers() {
    return Stream.of(payments, shipping, orders, audit)
        .flatMap(reader -> upstreamsOf(reader).stream())
        .flatMap(edge ->
            edge.reader().subscriptions.stream()
                .map(name -> new Subscriber(this, edge.inbox(), name, wants(edge, name))))
        .toList();
  }

  @Override
  Map<String, Function<String, JsonNode>> deletingLists() {
    Map<String, Function<String, JsonNode>> lists = new HashMap<>();
    for (var edge : edges) {
      if (edge.producer().hasRetention()) {
        lists.put(
            "the outbox of " + edge.producer(),
            query -> edge.producer().producer().get("/outbox?" + query).body());
      }
      if (edge.reader().hasRetention()) {
        lists.put("the inbox of " + edge, query -> edge.inbox().get("/inbox?" + query + "&"));
      }
    }
    return lists;
  }

  @Override
  Map<String, String> contents() throws IOException {
    Map<String, String> contents = new HashMap<>();
    for (var peer : peers) {
      contents.putAll(peer.contents());
    }
    return contents;
  }

  /** The one at {@link #orders}. The others append only in their workers. */
  Application application() {
    return applications.getFirst();
  }

  Slot worker(Peer peer) {
    return Objects.requireNonNull(workerOf.get(peer));
  }

  List<Edge> upstreamsOf(Peer reader) {
    return edges.stream().filter(edge -> edge.reader().equals(reader)).toList();
  }

  List<Edge> readersOf(Peer producer) {
    return edges.stream().filter(edge -> edge.producer().equals(producer)).toList();
  }

  /** Starts everything but {@link #audit}. The application is stopped. */
  void start() throws SQLException {
    server.query(Database.ROLES);
    peers.forEach(peer -> peer.database().create());
    edges.addAll(
        List.of(
            edge(orders, payments),
            edge(orders, shipping),
            edge(shipping, orders),
            new Edge(
                payments,
                shipping,
                links.to(payments::anyProducerUrl),
                Optional.of("charge"),
                Optional.empty())));
    if (shipping.hasRetention()) {
      deployments.parcels().link().cut();
    }
    orders.start(deployments.ordersFile());
    start(payments, edges, "saga: { from: beginning, kinds: [ledger.*, ledger.@erased] }");
    start(
        shipping,
        edges,
        "all: { from: beginning }, saga: { from: beginning, kinds: [charge.*, charge.@erased] }");
    peers.forEach(peer -> peer.replicas.forEach(NodeProcess::awaitStart));
    defineTypes();
    applications.add(own(new Application(orders.database(), catalog, random)));
    payments.database().run(EntryTable.CREATE);
    shipping.database().run(EntryTable.CREATE);
    for (var peer : peers) {
      peer.database().run(WORKER_SETUP);
      var main = peer.equals(payments) ? LibraryWorker.class : SqlWorker.class;
      workerOf.put(
          peer,
          startWorker(
              main,
              peer.database(),
              String.join(",", peer.subscriptions),
              SqlWorker.Mode.ONE_TRANSACTION.name()));
    }
    if (shipping.hasRetention()) {
      deployments.admitFirstReader();
    }
    own(watch).start();
    replays.start();
  }

  /** Starts {@link #audit}, unless it runs, and returns once it has fetched from each upstream. */
  void join() throws Exception {
    if (peers.contains(audit)) {
      return;
    }
    var now = new Edge.Start(Edge.lastSeqs(shipping.database().events()), new HashMap<>());
    var fromNow =
        new Edge(
            shipping,
            audit,
            links.to(shipping::anyProducerUrl),
            Optional.empty(),
            Optional.of(now));
    var joining = List.of(edge(orders, audit), edge(payments, audit), fromNow);
    start(
        audit,
        joining,
        "webhook: { from: beginning, %s }"
            .formatted(startReceiver(audit.consumer()).replace("\":", "\": ")));
    audit.node().awaitStart();
    for (var edge : joining) {
      await(edge.toString()).until(() -> edge.atReader().has("source"));
    }
    var unwanted = fromNow.events();
    now.after().putAll(Edge.lastSeqs(unwanted));
    peers.add(audit);
    edges.addAll(joining);
    subscribersOf(fromNow.inbox()).getFirst().decisions().waive(Range.upTo(unwanted));
    for (var edge : joining.subList(0, 2)) {
      Operator.startedLate(subscribersOf(edge.inbox()).getFirst(), "deleted_at_producer", "erased");
    }
  }

  void defineStream(String type, Peer producer) {
    put(producer.producer(), "/flow-types/" + type, "{\"type\":\"%s\"}".formatted(type));
  }

  /** Runs a task without network faults, whose backoffs would prolong each of its steps. */
  void calmly(Task task) throws Exception {
    links.calm();
    task.run();
    links.storm();
  }

  private Predicate<Event> wants(Edge edge, String subscription) {
    return subscription.equals(EntryTable.SAGA)
        ? event -> edge.reader().equals(payments) || event.kind().value().startsWith("charge.")
        : Subscriber.WILDCARD.and(event -> !edge.isBeforeStart(event));
  }

  private Peer peer(String name, String... subscriptions) {
    return new Peer(
        name, Optional.of(new Database(server, name, "outbox")), List.of(subscriptions));
  }

  private Edge edge(Peer producer, Peer reader) {
    return new Edge(
        producer, reader, links.to(producer::anyProducerUrl), Optional.empty(), Optional.empty());
  }

  private static void start(Peer peer, List<Edge> edges, String subscriptions) {
    var upstreams =
        edges.stream()
            .filter(edge -> edge.reader().equals(peer))
            .map(Edge::upstream)
            .collect(joining(", "));
    peer.start("upstreams: { %s }\nsubscriptions: { %s }".formatted(upstreams, subscriptions));
  }

  /** Only at the producers: the definitions travel with the events. */
  private void defineTypes() {
    put(orders.producer(), "/flow-types/" + Catalog.TYPE, catalog.nextType());
    catalog.useNextVersion();
    catalog.useNextKind();
    Map.of("charge", payments, "receipt", payments, "parcel", shipping).forEach(this::defineStream);
  }
}
