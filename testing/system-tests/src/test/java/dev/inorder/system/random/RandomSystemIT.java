package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.system.handlers.SqlWorker;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs rounds of random {@link Action}s under load, and requires every {@link Invariant} after
 * each. {@code -Dinorder.seed=} repeats the actions, though not their timing, and {@code
 * -Dinorder.rounds=} sets the number of rounds.
 */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RandomSystemIT {
  /** Each action runs once in this many rounds, which is what CI runs. */
  private static final int CYCLE = 6;

  private final long seed = Long.getLong("inorder.seed", System.nanoTime());
  private final List<String> history = new ArrayList<>();
  private final World world;

  RandomSystemIT(@TempDir Path folder) {
    this.world = new World(folder, seed);
  }

  @AfterEach
  void stop() throws Exception {
    world.close();
  }

  @Test
  void everyCommittedEntryIsHandledOnceAndInOrder() throws Exception {
    int rounds = Integer.getInteger("inorder.rounds", TestSize.of(2 * CYCLE, CYCLE));
    var run = "-Dinorder.seed=%d -Dinorder.rounds=%d".formatted(seed, rounds);
    System.out.println("random: " + run);
    try {
      note("start");
      world.start();
      world.startLibraryWorker();
      world.startSqlWorker(SqlWorker.Mode.ONE_TRANSACTION);
      for (var round : plan(rounds)) {
        play(round);
      }
    } catch (Exception | AssertionError e) {
      var actions = String.join("\n  ", history);
      throw new AssertionError(
          "%s failed after\n  %s\n%s".formatted(run, actions, e.getMessage()), e);
    }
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
    act(List.of(Action.KILL_WORKER_IN_TRANSACTION));
    Invariant.NO_FLOW_IS_BEHIND_OR_DIVERGED.await(world);
    Invariant.SUBSCRIPTIONS_HAVE_NO_LAG.await(world);
    assertThat(Invariant.WORKERS_HANDLE_EACH_ENTRY_ONCE_IN_ORDER.faults(world))
        .anyMatch(fault -> fault.startsWith("lost: "));
  }

  /** Deals a shuffled deck of all actions over each cycle. Most of a run has both sources. */
  private List<List<Action>> plan(int rounds) {
    List<List<Action>> plan = new ArrayList<>();
    while (plan.size() < rounds) {
      var deck = new ArrayList<>(List.of(Action.values()));
      Collections.shuffle(deck, world.random);
      Collections.swap(
          deck, deck.indexOf(Action.ADD_SOURCE), world.random.nextInt(deck.size() / 3));
      for (int i = 0; i < CYCLE; i++) {
        plan.add(deck.subList(i * deck.size() / CYCLE, (i + 1) * deck.size() / CYCLE));
      }
    }
    return plan.subList(0, rounds);
  }

  private void play(List<Action> round) throws Exception {
    act(round);
    note("verify");
    for (var invariant : Invariant.values()) {
      invariant.await(world);
    }
  }

  private void act(List<Action> actions) throws Exception {
    world.sources.forEach(source -> source.application().start());
    for (var action : actions) {
      world.awaitTraffic();
      Invariant.APPENDS_ARE_NOT_REFUSED.await(world);
      note(action.name());
      action.run(world);
    }
    world.awaitTraffic();
    world.sources.forEach(source -> source.application().stop());
  }

  private void note(String step) {
    history.add(step);
    System.out.println("step: " + Instant.now() + " " + step);
  }
}
