package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.HangWatchdog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Deals actions into rounds and runs them under load. {@code -Dinorder.seed=} repeats the actions,
 * though not their timing, and {@code -Dinorder.rounds=} sets the number of rounds. {@code
 * -Dinorder.actions=A,B} runs these actions in every round.
 */
final class Play {
  final long seed = Long.getLong("inorder.seed", System.nanoTime());

  private final List<String> history = new ArrayList<>();

  @FunctionalInterface
  interface Step<T> {
    void run(T subject) throws Exception;
  }

  /** Gives the script the number of rounds. Its failure names the seed and the steps so far. */
  void run(int usualRounds, Step<Integer> script) {
    int rounds = Integer.getInteger("inorder.rounds", usualRounds);
    var run = "-Dinorder.seed=%d -Dinorder.rounds=%d".formatted(seed, rounds);
    System.out.println("random: " + run);
    try {
      note("start");
      script.run(rounds);
    } catch (Exception | AssertionError e) {
      var steps = String.join("\n  ", history);
      throw new AssertionError(
          "%s failed after\n  %s\n%s".formatted(run, steps, e.getMessage()), e);
    }
  }

  /**
   * Deals a shuffled deck over each cycle of rounds. The first action is among the deck's first
   * third.
   */
  static <A extends Enum<A>> List<List<A>> plan(
      List<A> actions, int cycle, int rounds, Random random) {
    var early = actions.getFirst();
    var chosen = System.getProperty("inorder.actions");
    if (chosen != null) {
      return Collections.nCopies(
          rounds,
          Stream.of(chosen.split(","))
              .map(name -> Enum.valueOf(early.getDeclaringClass(), name))
              .toList());
    }
    List<List<A>> plan = new ArrayList<>();
    while (plan.size() < rounds) {
      var deck = new ArrayList<>(actions);
      Collections.shuffle(deck, random);
      Collections.swap(deck, deck.indexOf(early), random.nextInt(deck.size() / 3));
      for (int i = 0; i < cycle; i++) {
        plan.add(deck.subList(i * deck.size() / cycle, (i + 1) * deck.size() / cycle));
      }
    }
    return plan.subList(0, rounds);
  }

  /** Runs each action in a burst of entries, and then stops the applications. */
  <A extends Enum<A>> void act(Stage stage, List<A> actions, Step<A> runner) throws Exception {
    stage.applications().forEach(Application::start);
    for (var action : actions) {
      stage.awaitTraffic();
      assertThat(stage.refusals()).as("refused appends").isEmpty();
      note(action.name());
      runner.run(action);
    }
    stage.awaitTraffic();
    stage.applications().forEach(Application::stop);
  }

  void note(String step) {
    HangWatchdog.stepBegins();
    history.add(step);
    System.out.println("step: " + Instant.now() + " " + step);
  }
}
