package dev.inorder.system.random;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.system.handlers.EntryTable;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Ways to deploy a reader of the {@link Network}. None of them may cause a miss. */
final class Deployments {
  /** A file lists at most 100 kinds, so later rollouts repeat this release. */
  private static final int LAST_RELEASE = 45;

  private final Network network;
  private int release;

  Deployments(Network network) {
    this.network = network;
  }

  /** The keys in the file of {@code orders}. Each release adds a kind of parcel and a flow type. */
  String ordersFile() {
    return """
    upstreams: { shipping: { url: "%s", from: beginning, types: [parcel%s] } }
    subscriptions: { all: { from: beginning, kinds: [parcel.made%s] } }\
    """
        .formatted(
            parcels().link().url(),
            perRelease(", label_%d"),
            perRelease(", parcel.step_%d, label_%<d.*"));
  }

  /** The one that {@code orders} reads. */
  Edge parcels() {
    return network.upstreamsOf(network.orders).getFirst();
  }

  /** Retention meets the events of {@code shipping} before its first reader can fetch. */
  void admitFirstReader() throws SQLException {
    var inbox = parcels().inbox();
    var flow = network.operator.book(inbox, "early:", "parcel.made");
    inbox.origin().book(flow, "parcel.made");
    network
        .await("retention meets " + flow)
        .until(() ->
            inbox.atProducer(flow).has("base")
                || network
                    .shipping
                    .producer()
                    .get("/retention")
                    .body()
                    .toString()
                    .contains("no_reader"));
    parcels().link().mend();
    network.subscribersOf(inbox).forEach(Subscriber::awaitAccounted);
  }

  /**
   * One replica of {@code orders} gets the next release. The other restarts with its old file, and
   * fetches alone while a flow of the new type is erased. It is upgraded at its next start.
   */
  void rollOut() throws Exception {
    var orders = network.orders;
    var upgraded = network.anyOf(orders.replicas);
    var old = orders.replicas.get(1 - orders.replicas.indexOf(upgraded));
    var inbox = parcels().inbox();
    release = Math.min(release + 1, LAST_RELEASE);
    var type = "label_" + release;
    var kind = "parcel.step_" + release;
    network.defineStream(type, network.shipping);
    upgraded.process().stop();
    orders.configure(upgraded, ordersFile());
    handOver(old, upgraded);
    network
        .await("the new replica fetches")
        .until(() -> parcels().atProducer().toString().contains(type));
    var label = network.operator.book(inbox, "label:", type + ".made");
    var parcel = network.operator.book(inbox, "stepped:", kind);
    network.awaitReached(inbox, Map.of(label, 1L, parcel, 1L));
    handOver(upgraded, old);
    inbox.origin().book(parcel, kind);
    network.awaitReached(inbox, Map.of(parcel, 2L));
    inbox.origin().book(label, type + ".made");
    inbox.origin().erase(type, label);
    network.await(label + " is erased").until(() -> inbox.isReportedErased(label));
    network.requireErasedIfReported(inbox, label);
    start(upgraded);
    orders.configure(old, ordersFile());
    inbox.origin().book(parcel, kind);
    network.kindWasAdded(network.subscribersOf(inbox).getFirst());
  }

  /**
   * A copy of {@code payments} reads the real feed while the original is down, and a flow is
   * erased.
   */
  void drillRestore() throws Exception {
    var real = network.payments;
    var edge = network.upstreamsOf(real).getFirst();
    var inbox = edge.inbox();
    var flow = network.operator.book(inbox, "drilled:", network.catalog.newestKind());
    network.awaitReached(inbox, Map.of(flow, 1L));
    var database = real.database().emptyCopy();
    real.database().dumpInto(database, "--schema=outbox|inbox*");
    real.node().process().stop();
    // The producer shows the progress of the database that has the name (decision 0049).
    network.watch.excuse(real);
    try (var copy = new Peer(real.name, Optional.of(database), List.of())) {
      copy.addReplica(network.surroundings("drill"));
      copy.start("upstreams: { %s }".formatted(edge.upstream()));
      copy.node().awaitStart();
      network.delete(copy.consumer(), "/subscriptions/" + EntryTable.SAGA, Stage.FORCED);
      inbox.origin().book(flow, network.catalog.newestKind());
      inbox.origin().erase(Catalog.TYPE, flow);
      var copied = new Edge(edge.producer(), copy, edge.link(), edge.type(), edge.start()).inbox();
      network.awaitErased(copied, flow);
      network
          .await("all running readers report the erasure")
          .until(() -> inbox.atProducer(flow), Deployments::waitsAtMostForStoppedReader);
      network.requireErasedIfReported(inbox, flow);
    }
    database.drop();
    start(real.node());
    var port = ":" + real.consumer().url().getPort();
    var reader =
        network
            .await("the original fetches again")
            .until(edge::atProducer, shown -> shown.path("url").asText().endsWith(port));
    assertThat(reader.path("copies")).as("the copies in %s", reader).hasSize(1);
    network.delete(
        edge.producer().producer(),
        "/readers/" + reader.at("/copies/0/name").asText(),
        Stage.SIGNED_AND_FORCED);
  }

  private String perRelease(String format) {
    return IntStream.rangeClosed(1, release).mapToObj(format::formatted).collect(joining());
  }

  /** A reader that a copy has displaced gets a name with a tilde. */
  private static boolean waitsAtMostForStoppedReader(JsonNode flow) {
    var readers = flow.path("erasure_held_by").findValuesAsText("name");
    return flow.path("erasure").asText().equals("erased")
        || (readers.size() == 1 && readers.getFirst().contains("~"));
  }

  private static void handOver(NodeProcess running, NodeProcess stopped) {
    start(stopped);
    running.process().stop();
  }

  private static void start(NodeProcess node) {
    node.start(Map.of());
    node.awaitStart();
  }
}
