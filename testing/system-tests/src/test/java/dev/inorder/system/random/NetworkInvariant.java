package dev.inorder.system.random;

import static dev.inorder.system.random.Invariant.ofEach;

import dev.inorder.system.handlers.Judge;
import dev.inorder.system.random.Invariant.Faults;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What must hold in the {@link Network} after each round, in the manner of {@link Invariant}. */
enum NetworkInvariant {
  APPENDS_ARE_NOT_REFUSED(Stage::refusals, ignored -> false),
  NODES_ARE_READY(NetworkInvariant::unready, ignored -> true),
  /** Each worker books the next entry with its row, so when none is missing the saga is over. */
  EVERY_EVENT_IS_ACCOUNTED_FOR(Stage::unaccounted, Judge::isLoss),
  READERS_HAVE_NO_LAG_AND_NOTHING_PARKED(
      network -> ofEach(network.edges, NetworkInvariant::behind), ignored -> true),
  SUBSCRIPTIONS_HAVE_NO_LAG(
      network -> ofEach(network.peers, peer -> Stage.lagging(peer.consumer(), peer.subscriptions)),
      ignored -> true),
  EVENTS_ARE_SHOWN_AS_WHAT_THEY_ARE(
      network -> ofEach(network.subscribers(), Subscriber::misshown), ignored -> false),
  PRODUCERS_LEARN_OF_ALL_PROGRESS(
      network -> ofEach(network.edges, NetworkInvariant::unreported), ignored -> true),
  ERASURES_FINISH(
      network ->
          ofEach(
              List.of(network.orders, network.payments, network.shipping),
              peer -> Aftermath.unfinishedErasures(peer.database(), peer.producer())),
      ignored -> true),
  PROGRESS_IS_NEVER_OVERSTATED(NetworkInvariant::overstated, ignored -> false),
  ERASED_FLOWS_HAVE_NO_PAYLOADS(Stage::erasedPayloads, ignored -> true),
  CHECK_PASSES(network -> ofEach(network.peers, peer -> peer.errorsOf("check")), ignored -> false),
  CHECK_PASSES_AGAINST_EACH_UPSTREAM(
      network -> ofEach(network.edges, NetworkInvariant::findings), ignored -> false);

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Faults<Network> faults;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Predicate<String> mayPass;

  NetworkInvariant(Faults<Network> faults, Predicate<String> mayPass) {
    this.faults = faults;
    this.mayPass = mayPass;
  }

  List<String> faults(Network network) throws Exception {
    return faults.of(network);
  }

  void await(Network network) {
    network.awaitNone(name(), () -> faults(network), mayPass);
  }

  private static List<String> unready(Network network) {
    return Stage.unready(
        network.peers.stream()
            .flatMap(peer -> peer.replicas.stream())
            .flatMap(node -> Stream.of(node.producer(), node.consumer())));
  }

  private static List<String> behind(Edge edge) {
    var upstream = edge.atReader();
    var reader = edge.atProducer();
    boolean isDone =
        upstream.path("state").asText().equals("reading")
            && Stream.of(
                    upstream.path("lag"),
                    upstream.path("parked_flows"),
                    reader.path("lag"),
                    reader.path("stalled_flows"))
                .allMatch(count -> count.asLong(-1) == 0);
    return isDone ? List.of() : List.of(upstream + " and " + reader);
  }

  private static List<String> unreported(Edge edge) throws SQLException {
    return edge.toApply().entrySet().stream()
        .filter(flow -> edge.claimed(flow.getKey()) != flow.getValue())
        .map(flow ->
            "the producer does not say that %s is applied up to seq %d"
                .formatted(flow.getKey(), flow.getValue()))
        .toList();
  }

  private static List<String> findings(Edge edge) {
    return edge.reader()
        .errorsOf(
            "check",
            "--source=" + edge.producer(),
            "--producer-db=" + edge.producer().database().serviceUrl());
  }

  /** What the watch has seen meanwhile, and every flow now. */
  private static List<String> overstated(Network network) throws SQLException {
    network.watch.excuseNobody();
    var faults = new ArrayList<>(network.watch.faults());
    for (var edge : network.edges) {
      edge.toApply()
          .keySet()
          .forEach(flow -> network.watch.compare(edge, flow).ifPresent(faults::add));
    }
    return faults;
  }
}
