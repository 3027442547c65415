package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.system.random.Play.Step;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shuffles everything that repeats an event or reuses a seq. After each action, every reader must
 * have processed exactly what the {@link Shop} expects.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RepeatRuleIT {
  @AutoClose private final KafkaBroker broker = KafkaBroker.begin();
  @AutoClose private final PostgresServer server = PostgresServer.with("fsync=off");
  private final Play play = new Play();

  private enum Action {
    KILL(Shop::killWhileSending),
    REPLAY_FLOW(Shop::replayFlow),
    RECOVER_FROM_READER(Shop::restoreAndRecover),
    REUSE_SEQS(Shop::restoreAndReuseSeqs),
    REPLAY_MISS_AGAIN_AFTER_RESTORE(Shop::replayMissAgainAfterRestore),
    RESTORE_QUEUED_REPLAY(Shop::restoreQueuedReplay),
    SKIP_AND_REPLAY(Shop::skipAndReplay),
    RESTORE_SKIPPED_GROUP(Shop::restoreSkippedGroup),
    REPLAY_BEFORE_KNOWN_EVENTS(Shop::replayBeforeKnownEvents),
    RECREATE_TOPIC(Shop::recreateTopic),
    REBUILD(Shop::rebuildOverAKill),
    REBUILD_BEFORE_KNOWN_EVENTS(Shop::rebuildBeforeKnownEvents),
    ADD_PARTITION(Shop::addPartition);

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
    private final Step<Shop> step;

    Action(Step<Shop> step) {
      this.step = step;
    }
  }

  @ParameterizedTest
  @EnumSource
  void readersProcessEachEventOnceAndEachReplayOnce(Engine engine, @TempDir Path folder)
      throws Exception {
    var random = new Random(play.seed);
    try (var shop = new Shop(engine, folder, server, broker, random)) {
      play.run(
          TestSize.of(3, 1),
          rounds -> {
            shop.start();
            for (int round = 0; round < rounds; round++) {
              var deck = new ArrayList<>(List.of(Action.values()));
              Collections.shuffle(deck, random);
              for (var action : deck) {
                play.note(action.name());
                shop.appendToEachFlow();
                action.step.run(shop);
                shop.verify();
              }
            }
          });
      for (var name : shop.readers.subscriptions()) {
        assertThat(shop.readers.received(name))
            .as("messages of %s, with their repeats", name)
            .hasSizeGreaterThan(shop.expected.values().stream().mapToInt(List::size).sum());
      }
    }
  }
}
