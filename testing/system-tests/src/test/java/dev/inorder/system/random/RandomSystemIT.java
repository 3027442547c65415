package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.SqlWorker;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs rounds of random {@link Action}s under load, and requires every {@link Invariant} after
 * each.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ResourceLock(StackTest.STEADY_LOAD)
class RandomSystemIT {
  /** Each action runs once in this many rounds, which is what CI runs. */
  private static final int CYCLE = 6;

  private final Play play = new Play();
  private final World world;

  RandomSystemIT(@TempDir Path folder) {
    this.world = new World(folder, play.seed);
  }

  @AfterEach
  void stop() throws Exception {
    world.close();
  }

  @Test
  void everyCommittedEntryIsHandledOnceAndInOrder() throws Exception {
    play.run(
        TestSize.of(2 * CYCLE, CYCLE),
        rounds -> {
          world.start(Service.values());
          world.startLibraryWorkers();
          world.startSqlWorker(SqlWorker.Mode.ONE_TRANSACTION);
          for (var round : Play.plan(List.of(Action.values()), CYCLE, rounds, world.random)) {
            play.act(world, round, action -> action.run(world));
            play.note("verify");
            for (var invariant : Invariant.values()) {
              invariant.await(world);
            }
            world.subscribers().forEach(Subscriber::acknowledge);
          }
          play.note("aftermath");
          Aftermath.verify(world);
          for (var invariant : Invariant.values()) {
            invariant.await(world);
          }
          play.note("reuse a seq");
          world.operator.reuseSeq(
              List.of(world.anyOf(world.inboxes())), world.catalog.newestKind());
        });
    for (var source : world.sources) {
      var events = source.application().events();
      assertThat(events).isNotEmpty();
      System.out.printf("random: %d entries committed in %s%n", events.size(), source);
    }
  }

  /** The control. Its one worker never rolls back, so only the kill can cause the loss. */
  @Test
  void workerThatCommitsTheCursorSeparatelyLosesEntries() throws Exception {
    world.start();
    world.startSqlWorker(SqlWorker.Mode.CURSOR_FIRST);
    play.act(world, List.of(Action.KILL_WORKER_IN_TRANSACTION), action -> action.run(world));
    Invariant.NO_FLOW_IS_BEHIND_OR_DIVERGED.await(world);
    Invariant.SUBSCRIPTIONS_HAVE_NO_LAG.await(world);
    assertThat(Invariant.EVERY_EVENT_IS_ACCOUNTED_FOR.faults(world))
        .anyMatch(fault -> fault.startsWith("lost: "));
  }
}
