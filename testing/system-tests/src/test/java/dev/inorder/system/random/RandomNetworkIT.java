package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.system.CodePaths;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.Judge;
import dev.inorder.system.release.Build;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs rounds of random {@link NetworkAction}s under load and network faults, and requires every
 * {@link NetworkInvariant} after each.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ResourceLock(StackTest.STEADY_LOAD)
class RandomNetworkIT {
  /** Each action of the deck runs once in this many rounds, which is what CI runs. */
  private static final int CYCLE = 2;

  private final Play play = new Play();
  private final Network network;

  RandomNetworkIT(@TempDir Path folder) {
    this.network = new Network(folder, play.seed);
  }

  @AfterEach
  void stop() throws Exception {
    network.close();
  }

  @Test
  void everyStepOfTheSagaIsHandledOnceAndInOrder() {
    // Building it during a round would starve the nodes.
    assertThat(Build.PREVIOUS.home()).isDirectory();
    play.run(
        TestSize.of(3 * CYCLE, CYCLE),
        rounds -> {
          network.start();
          Set<String> paths = new HashSet<>();
          for (var round :
              Play.plan(NetworkAction.deck(network.random), CYCLE, rounds, network.random)) {
            network.links.storm();
            play.act(network, round, action -> action.run(network));
            network.links.calm();
            play.note("verify");
            for (var invariant : NetworkInvariant.values()) {
              invariant.await(network);
            }
            network.subscribers().forEach(Subscriber::acknowledge);
            network.peers.forEach(peer -> paths.addAll(CodePaths.takenBy(peer.node())));
          }
          assertThat(paths)
              .contains("feed fast", "feed general", "upstream fast", "upstream general");
          play.note("aftermath");
          Aftermath.verify(network);
          for (var invariant : NetworkInvariant.values()) {
            invariant.await(network);
          }
          assertThat(network.links.hasDealtAll()).as("each network fault has occurred").isTrue();
          assertThat(network.watch.comparisons()).isPositive();
          for (var edge : network.edges) {
            assertThat(edge.events()).isNotEmpty();
            System.out.printf("random: %d events for %s%n", edge.events().size(), edge);
          }
          play.note("reuse a seq");
          network.worker(network.shipping).close();
          network.operator.reuseSeq(
              network.readersOf(network.shipping).stream().map(Edge::inbox).toList(),
              "parcel.made");
        });
  }

  /** The control. The reader goes on as if nothing were missing, so only the oracle can tell. */
  @Test
  void readerThatCommitsTheCursorSeparatelyLosesEntries() {
    play.run(
        1,
        ignored -> {
          network.peers.forEach(Peer::keepEverything);
          network.start();
          NetworkInvariant.READERS_HAVE_NO_LAG_AND_NOTHING_PARKED.await(network);
          network.application().start();
          CursorCrash.BEFORE_COMMIT_WITH_CURSOR_FIRST.play(network, network.payments);
          NetworkInvariant.READERS_HAVE_NO_LAG_AND_NOTHING_PARKED.await(network);
          NetworkInvariant.SUBSCRIPTIONS_HAVE_NO_LAG.await(network);
          assertThat(NetworkInvariant.EVERY_EVENT_IS_ACCOUNTED_FOR.faults(network))
              .anyMatch(fault -> Judge.isLoss(fault) && fault.endsWith("payments reading orders)"));
          assertThat(NetworkInvariant.PROGRESS_IS_NEVER_OVERSTATED.faults(network)).isNotEmpty();
          assertThat(NetworkInvariant.CHECK_PASSES_AGAINST_EACH_UPSTREAM.faults(network))
              .anyMatch(fault -> fault.contains("missing from reader"));
        });
  }
}
