package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.system.handlers.EntryTable;
import dev.inorder.system.random.Play.Step;
import dev.inorder.system.release.Build;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * What happens to the {@link Network} while its application runs, as {@link Action} does to a pipe.
 */
enum NetworkAction {
  JOIN_LATE(Network::join),
  KILL_REPLICA(network -> restart(network.anyOf(network.orders.replicas))),
  KILL_NODE(
      network -> restart(network.anyOf(network.peers.subList(1, network.peers.size())).node())),
  KILL_WORKER_IN_TRANSACTION(network -> network.worker(anySagaPeer(network)).killInTransaction()),
  CRASH_BEFORE_CURSOR_COMMIT(network -> crash(network, CursorCrash.BEFORE_COMMIT)),
  CRASH_AFTER_CURSOR_COMMIT(network -> crash(network, CursorCrash.AFTER_COMMIT)),
  CRASH_POSTGRES(NetworkAction::crashPostgres),
  HANG_FETCH(network ->
      network
          .await("a fetch hangs")
          .until(network.anyOf(network.edges).link().hang(network.random))),
  HOLD_TRANSACTIONS(NetworkAction::holdTransactions),
  CUT_LISTENERS(NetworkAction::cutListeners),
  TUNE_SEQUENCE(NetworkAction::tuneSequence),
  STEP_CLOCK_BACK(NetworkAction::stepClockBack),
  CHANGE_TYPE(NetworkAction::changeType),
  ROLL_OUT(network -> network.calmly(network.deployments::rollOut)),
  ROLL_BACK(NetworkAction::rollBack),
  DRILL_RESTORE(network -> network.calmly(network.deployments::drillRestore)),
  SUBSCRIBE_LATE(network ->
      network.calmly(() ->
          network.operator.subscribeLate(
              network.upstreamsOf(network.shipping).getFirst().inbox()))),
  LOSE_SUBSCRIPTION(NetworkAction::loseSubscription),
  REPLAY(NetworkAction::replay),
  RESTORE_PRODUCER(NetworkAction::restoreProducer),
  RESTORE_SAGA_NODE(NetworkAction::restoreSagaNode),
  RESTORE_SQLITE_READER(NetworkAction::restoreSqliteReader),
  RESTORE_SQLITE_READER_BEYOND_RETENTION(network -> restoreBeyondRetention(network, Peer::backUp)),
  OVERWRITE_SQLITE_READER(network -> restoreBeyondRetention(network, Peer::copyFiles));

  @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
  private final Step<Network> step;

  NetworkAction(Step<Network> step) {
    this.step = step;
  }

  void run(Network network) throws Exception {
    step.run(network);
  }

  /** All actions, except that the small size has time for only one of the slow ones. */
  static List<NetworkAction> deck(Random random) {
    var slow =
        new ArrayList<>(
            List.of(
                ROLL_OUT,
                DRILL_RESTORE,
                LOSE_SUBSCRIPTION,
                RESTORE_SQLITE_READER_BEYOND_RETENTION,
                OVERWRITE_SQLITE_READER));
    Collections.shuffle(slow, random);
    var omitted = slow.subList(TestSize.of(slow.size(), 1), slow.size());
    return Stream.of(values()).filter(action -> !omitted.contains(action)).toList();
  }

  private static Peer anySagaPeer(Network network) {
    return network.anyOf(List.of(network.payments, network.shipping));
  }

  private static void restart(NodeProcess node) {
    node.process().kill();
    node.start(Map.of());
    node.awaitStart();
  }

  /** Every replica of a service runs the previous release for a while. */
  private static void rollBack(Network network) throws SQLException {
    var peer = network.anyOf(network.peers);
    for (var build : List.of(Build.PREVIOUS, Build.CURRENT)) {
      for (var node : peer.replicas) {
        node.process().kill();
        node.startFrom(build.home());
        node.awaitStart();
      }
      network.awaitTraffic();
      awaitCatchUp(network, peer);
    }
  }

  private static void crash(Network network, CursorCrash crash) {
    crash.play(network, network.anyOf(network.readersOf(network.orders)).reader());
    network.application().start();
  }

  private static void crashPostgres(Network network) {
    network.server.crash();
    network.server.start();
    NetworkInvariant.NODES_ARE_READY.await(network);
  }

  /** Later events must overtake two open transactions, of which one then commits. */
  private static void holdTransactions(Network network) throws SQLException {
    var edge = network.anyOf(network.readersOf(network.orders));
    try (var committed = network.application().begin(network.random);
        var rolledBack = network.application().begin(network.random)) {
      network.awaitTraffic();
      awaitApplied(network, edge);
      rolledBack.rollback();
      network.awaitTraffic();
      committed.commit();
    }
  }

  /** Events must flow while wake-ups are lost. */
  private static void cutListeners(Network network) {
    var cut =
        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE query LIKE 'LISTEN%'";
    network.await("a node listens").until(() -> !network.server.query(cut).equals("0"));
  }

  /** Events must arrive while the outbox's sequence is cached, and after it was set back. */
  private static void tuneSequence(Network network) throws SQLException {
    for (var change : List.of("CACHE 20", "CACHE 1 RESTART")) {
      network.orders.database().run("ALTER SEQUENCE outbox.outbox_position_seq " + change);
      network.awaitTraffic();
    }
  }

  /** A dead replica's lease looks as it does after the database's clock went back an hour. */
  private static void stepClockBack(Network network) throws SQLException {
    var edge = network.upstreamsOf(network.orders).getFirst();
    network
        .orders
        .database()
        .run(
            "UPDATE inbox_%s.upstream SET lease_owner = 'dead', lease_until = lease_until + 3600000"
                .formatted(edge.producer().name));
    network.awaitTraffic();
  }

  private static void loseSubscription(Network network) throws Exception {
    var inbox = network.upstreamsOf(network.shipping).getFirst().inbox();
    network.calmly(() -> network.atRest(() -> network.operator.loseSubscription(inbox)));
  }

  /** The saga's handlers would append their replies again, so they are left out. */
  private static void replay(Network network) throws Exception {
    network.operator.replay(
        network.anyOf(
            network.subscribers().stream()
                .filter(each -> each.inbox().source().equals(network.orders.name))
                .filter(each -> !each.name().equals(EntryTable.SAGA))
                .toList()));
  }

  private static void changeType(Network network) {
    network.put(
        network.anyOf(network.orders.replicas).producer(),
        "/flow-types/" + Catalog.TYPE,
        network.catalog.nextType());
    network.catalog.useNextVersion();
  }

  /**
   * Only the outbox goes back, as in {@link Action#RESTORE_PRODUCER}. One reader has all later
   * events and the others are cut off, so {@code resume} must find the one that is furthest ahead.
   */
  private static void restoreProducer(Network network) throws Exception {
    var database = network.orders.database();
    var readers = network.readersOf(network.orders);
    var ahead = network.anyOf(readers);
    // The inbox also loses what it fetches between its dump and the replacement.
    var holds = new ArrayList<>(holdUpstreams(network, network.orders));
    holds.add(Hold.atConsumer(network, ahead.reader().consumer()));
    var copy = database.emptyCopy();
    var marked = network.application().bookMarked(network.random);
    database.dumpInto(copy, "--schema=outbox");
    network.application().erase(marked);
    readers.stream().filter(edge -> !edge.equals(ahead)).forEach(edge -> edge.link().cut());
    network.awaitTraffic();
    network.application().stop();
    awaitApplied(network, ahead);
    database.dumpInto(copy, "--schema=inbox*|app");
    replace(network, network.orders, copy);
    awaitCatchUp(network, network.orders);
    holds.forEach(Hold::release);
    network.application().start();
  }

  /**
   * A producer and reader goes back with its application's tables. It handles events again, and
   * appends those again that {@code resume} has already recovered from its readers.
   */
  private static void restoreSagaNode(Network network) throws Exception {
    var peer = anySagaPeer(network);
    var holds = new ArrayList<>(holdUpstreams(network, peer));
    for (var edge : network.readersOf(peer)) {
      holds.add(Hold.atConsumer(network, edge.reader().consumer()));
    }
    var copy = peer.database().emptyCopy();
    peer.database().dumpInto(copy, "--schema=outbox|inbox*|app");
    var edge = network.anyOf(network.readersOf(peer));
    long before = edge.events().size();
    network.await(peer + " appends").until(() -> edge.events().size() > before);
    awaitApplied(network, edge);
    network.worker(peer).close();
    var booked = Edge.lastSeqs(peer.database().events());
    replace(network, peer, copy);
    awaitCatchUp(network, peer);
    network
        .await(peer + " books its entries again")
        .until(
            () -> Edge.lastSeqs(peer.database().events()),
            now ->
                booked.entrySet().stream()
                    .allMatch(flow -> now.getOrDefault(flow.getKey(), 0L) >= flow.getValue()));
    holds.forEach(Hold::release);
  }

  private static List<Hold> holdUpstreams(Network network, Peer reader) {
    return network.upstreamsOf(reader).stream()
        .map(edge -> Hold.atProducer(network, edge.producer().producer()))
        .toList();
  }

  /** Without network faults, whose backoffs would keep deletion held for most of the round. */
  private static void awaitCatchUp(Network network, Peer reader) throws SQLException {
    network.links.calm();
    for (var edge : network.upstreamsOf(reader)) {
      awaitApplied(network, edge);
    }
    network.links.storm();
  }

  /** The worker is stopped meanwhile, because a restored producer refuses its appends. */
  private static void replace(Network network, Peer peer, Database copy) {
    network.worker(peer).close();
    network.watch.excuse(peer);
    peer.database().replaceWith(copy);
    network.upstreamsOf(peer).forEach(edge -> network.restored.add(edge.inbox().name()));
    for (var edge : network.readersOf(peer)) {
      edge.link().mend();
    }
    for (var edge : network.readersOf(peer)) {
      network
          .await(edge + " meets the restored producer")
          .until(() -> edge.atProducer().has("ahead"));
    }
    NetworkInvariant.NODES_ARE_READY.await(network);
    peer.run("resume");
    for (var replica : peer.replicas) {
      network
          .await(peer + " resumes")
          .until(
              () -> replica.producer().get("/epoch"),
              reply -> reply.status() == 200 && !reply.body().has("restored"));
    }
    network.worker(peer).start();
  }

  /** The backup has the payloads of a flow that is erased before the restore. */
  private static void restoreSqliteReader(Network network) throws Exception {
    network.join();
    var holds = holdUpstreams(network, network.audit);
    var inbox = network.upstreamsOf(network.audit).getFirst().inbox();
    var marked = network.application().bookMarked(network.random);
    network.awaitReached(inbox, Map.of(marked, 1L));
    var backup = backUpAudit(network, Peer::backUp);
    network.application().erase(marked);
    network.awaitErased(inbox, marked);
    network.awaitTraffic();
    network.receivers.getFirst().awaitWork();
    restoreAudit(network, backup);
    awaitCatchUp(network, network.audit);
    holds.forEach(Hold::release);
  }

  /** Nothing holds the events after the backup, so the producers delete some. A replay follows. */
  private static void restoreBeyondRetention(Network network, Peer.Backup method) throws Exception {
    network.join();
    var inboxes = network.upstreamsOf(network.audit).stream().map(Edge::inbox).toList();
    var tables = inboxes.getFirst().tables();
    var backup = backUpAudit(network, method);
    int restores = tables.restores();
    network.links.calm();
    network.operator.outlastRetention(inboxes.getFirst());
    assertThat(tables.restores()).as("restores after the backup").isEqualTo(restores);
    restoreAudit(network, backup);
    network.operator.recoverFromOldBackup(inboxes);
    assertThat(tables.restores()).as("restores").isEqualTo(restores + 1);
    network.operator.replay(network.subscribersOf(inboxes.getFirst()).getFirst());
    network.links.storm();
  }

  private static Step<Peer> backUpAudit(Network network, Peer.Backup method) throws Exception {
    // A base that the backup has yet to apply would block after the restore.
    awaitCatchUp(network, network.audit);
    return method.take(network.audit, network.file(network.unique("backup")));
  }

  private static void restoreAudit(Network network, Step<Peer> backup) throws Exception {
    var node = network.audit.node();
    network.watch.excuse(network.audit);
    node.process().kill();
    backup.run(network.audit);
    network.consumerWasRestored();
    node.start(Map.of());
    node.awaitStart();
  }

  /** Returns when a reader has applied what is committed by now. */
  private static void awaitApplied(Network network, Edge edge) throws SQLException {
    network.awaitReached(edge.inbox(), edge.toApply());
  }
}
