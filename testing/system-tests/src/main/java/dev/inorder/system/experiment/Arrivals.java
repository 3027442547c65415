package dev.inorder.system.experiment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.experiment.Contestant.Request;
import java.util.ArrayList;
import java.util.List;

/**
 * Events that arrive out of their order.
 *
 * @param runs what an apply request came to after each arrival, and the prefix that was applied
 * @param disk what is on both disks in the end
 */
public record Arrivals(List<String> runs, Disk disk) implements Finding {

  /**
   * Steps 3, 1 and 2, in that order. The client that brings step 1 is ready first, and is held back
   * until step 3 was received and an apply was asked for.
   */
  public static Arrivals thirdFirstSecond(Trial trial) {
    trial.startServices();
    var steps = Step.of("A", Trial.AMOUNT);
    List<String> runs = new ArrayList<>();
    var first = new Request(trial.consumer().url(), "/inbox", steps.get(0).event());
    try (var heldBack = Contestant.start(first)) {
      heldBack.awaitReady();
      runs.add(trial.receive(steps.get(2)) + ": " + apply(trial));
      heldBack.letGo();
      runs.add(heldBack.answer() + ": " + apply(trial));
      runs.add(trial.receive(steps.get(1)) + ": " + apply(trial));
    }
    return new Arrivals(runs, trial.disk());
  }

  /** Steps 1 and 3 of A, and all three of B. */
  public static Arrivals gapBesideAWholeFlow(Trial trial) {
    trial.startServices();
    var a = Step.of("A", Trial.AMOUNT);
    List.of(a.get(0), a.get(2)).forEach(trial::receive);
    Step.of("B", Trial.AMOUNT).forEach(trial::receive);
    var run = trial.consumer().post("/apply", "{}").body();
    return new Arrivals(List.of("all: " + stopped(run)), trial.disk());
  }

  @Override
  public String line() {
    return String.join("; ", runs);
  }

  private static String apply(Trial trial) {
    var run = trial.consumer().post("/projection/A/apply", "{}").body();
    var prefix = trial.consumerTables().rows("SELECT seq FROM effect ORDER BY position");
    return stopped(run) + ", prefix " + prefix;
  }

  private static String stopped(JsonNode run) {
    return "applied %d, %s".formatted(run.path("applied").asInt(), run.path("stopped").asText());
  }
}
