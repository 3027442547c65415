package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.system.experiment.Contestant.Request;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Six processes that ask for the same at the same moment.
 *
 * @param answers all their answers, sorted: who wins is open
 * @param disk what is on both disks in the end
 */
public record Race(List<String> answers, Disk disk) implements Finding {
  private static final int CONTESTANTS = 6;
  private static final int FLOWS = 10;

  /** A result that a relay has counted at least once. */
  private static final Pattern RESULT =
      Pattern.compile("inorder_relay_results_total\\{result=\"(\\w+)\"} [1-9]");

  /** The same event is advanced by all. */
  public static Race ofOneAdvance(Trial trial) {
    trial.startServices();
    return run(trial, Collections.nCopies(CONTESTANTS, advance(trial, "A1")));
  }

  /** All want the first step of one flow, each by an event of its own. */
  public static Race ofSixFirstSteps(Trial trial) {
    trial.startServices();
    var events = IntStream.range(0, CONTESTANTS).mapToObj(i -> "A-" + i);
    var race = run(trial, events.map(event -> advance(trial, event)).toList());
    return new Race(race.answers, race.disk.withOutbox(row -> row.replaceFirst("-\\d", "-?")));
  }

  /** The same event is brought to the inbox by all. */
  public static Race ofOneReceipt(Trial trial) {
    trial.startServices();
    var url = trial.consumer().url();
    return run(
        trial, Collections.nCopies(CONTESTANTS, new Request(url, "/inbox", first("A").event())));
  }

  /** All ask for the one step that is to be applied. */
  public static Race ofOneApply(Trial trial) {
    trial.startServices();
    trial.receive(first("A"));
    var url = trial.consumer().url();
    return run(
        trial, Collections.nCopies(CONTESTANTS, new Request(url, "/projection/A/apply", "{}")));
  }

  /**
   * Six relays wait for events and carry them while more are committed, so that what comes while
   * one delivers is for the others. The answers are those that are neither accepted nor duplicate.
   */
  public static Race ofSixRelays(Trial trial) {
    trial.startServices();
    trial.restartApplying();
    var relays =
        IntStream.range(0, CONTESTANTS)
            .mapToObj(ignored -> trial.stack().startAnotherRelay())
            .toList();
    relays.forEach(RunningService::url);
    IntStream.range(0, FLOWS)
        .parallel()
        .forEach(flow -> Step.of("F" + flow, Trial.AMOUNT).forEach(trial::advance));
    trial.awaitEffects(3 * FLOWS);
    var results = relays.stream().map(Race::results).filter(words -> !words.isEmpty()).toList();
    if (results.size() < 2) {
      throw new IllegalStateException("one relay delivered every event, so there was no race");
    }
    var others = results.stream().flatMap(List::stream).distinct().filter(Race::isOther).toList();
    return new Race(others, trial.disk());
  }

  @Override
  public String line() {
    var counts =
        answers.stream()
            .distinct()
            .map(answer -> Collections.frequency(answers, answer) + " x " + answer)
            .toList();
    return counts + ", effects " + disk.effect().size();
  }

  private static Race run(Trial trial, List<Request> requests) {
    var contestants = requests.stream().map(Contestant::start).toList();
    try {
      contestants.forEach(Contestant::awaitReady);
      contestants.forEach(Contestant::letGo);
      var answers = contestants.stream().map(Contestant::answer).sorted().toList();
      return new Race(answers, trial.disk());
    } finally {
      contestants.forEach(Contestant::close);
    }
  }

  private static Request advance(Trial trial, String event) {
    var body = first("A").advance().replace("\"A1\"", "\"" + event + "\"");
    return new Request(trial.producer().url(), "/flows/A/advance", body);
  }

  private static Step first(String flow) {
    return Step.of(flow, Trial.AMOUNT).getFirst();
  }

  private static List<String> results(RunningService relay) {
    var metrics = new Client(relay.url()).get("/metrics").body().asText();
    return RESULT.matcher(metrics).results().map(result -> result.group(1)).toList();
  }

  private static boolean isOther(String result) {
    return !result.equals("accepted") && !result.equals("duplicate");
  }
}
