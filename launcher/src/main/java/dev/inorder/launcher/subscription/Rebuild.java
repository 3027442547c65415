package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.CommandFailed.refused;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.CommandFailed.ExitCode;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Question;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Rebuilds a read model. It stores no state of its own: nothing is handled until the last step
 * resumes the subscription, so a second run can repeat every step.
 *
 * @param request the actor and the reason
 */
record Rebuild(SubscriptionClient client, Output output, ObjectNode request, Options options) {
  /** It begins the reason of the pause, so that nobody else resumes an empty model. */
  static final String UNFINISHED = "unfinished rebuild";

  private static final int REASON_CHARACTERS = 900;
  private static final String AGAIN = "run the rebuild again, and empty the tables again";

  /** How the tables are emptied, and whether to ask first. */
  static final class Options {
    @Option(
        names = "--empty-with",
        paramLabel = "COMMAND",
        description = "The shell command with which rebuild empties your tables.")
    private Optional<String> command = Optional.empty();

    @Option(
        names = "--emptied",
        description = "You have paused the subscription, and emptied your tables once it was idle.")
    private boolean isEmptied;

    @Option(
        names = {"-y", "--yes"},
        description =
            "Do not ask before a replay or a rebuild, and rebuild even if events are no longer stored, a reader may not have finished, or a replica of 0.4 runs. Resume even an unfinished rebuild.")
    private boolean isConfirmed;

    boolean isConfirmed() {
      return isConfirmed;
    }

    boolean asks() {
      return !isConfirmed && Question.canAsk();
    }

    /** Whether there is exactly one way to empty the tables. */
    boolean canEmpty() {
      return command.isPresent()
          ? !isEmptied && !command.get().isBlank()
          : isEmptied || Question.canAsk();
    }
  }

  void preview() {
    var plan = client.preview(request);
    output.print(plan, () -> describe(plan));
  }

  void run(Duration timeout) throws InterruptedException {
    var before = options.isEmptied ? requireIdle() : client.awaitQueued();
    // A group that cannot be asked is refused before anything is paused.
    client.consumerGroup().ifPresent(ignored -> client.statusWithReader());
    var confirmed = client.preview(request);
    confirm(before, confirmed);
    var paused = options.isEmptied ? before : prepare(timeout);
    requireSamePause(paused, client.awaitQueued());
    var plan = (ObjectNode) client.post("replay", request);
    output.print(List.of("Replaying %s.".formatted(MissText.events(plan.path("events")))));
    client.awaitQueued();
    var queued = client.preview(request);
    var status = client.status();
    requireSamePause(paused, status);
    if (queued.path("waiting").asLong() != queued.path("events").asLong()) {
      throw refused(
          "the replay was cancelled or the kinds have changed, so the subscription stays paused; run the rebuild again");
    }
    long notStored = lacking(queued);
    if (!options.isConfirmed && notStored > lacking(confirmed)) {
      throw refused(
          "retention has deleted events meanwhile, so the model would lack up to %s; the subscription stays paused until you accept that by resuming it with --yes"
              .formatted(MissText.events(notStored)));
    }
    client.post("resume", request.deepCopy().put("force", true));
    output.print(
        plan.put("result", "resumed").put("lag", status.path("lag").asLong()),
        () ->
            List.of(
                "resumed: subscription " + client.name(),
                "The model is %s when the lag is 0. It is %,d now."
                    .formatted(
                        notStored == 0 ? "complete" : "rebuilt from the stored events",
                        status.path("lag").asLong())));
  }

  /** Pauses and has the tables emptied. Returns the status from before the emptying. */
  private JsonNode prepare(Duration timeout) throws InterruptedException {
    pause();
    output.print(List.of("Paused. If you interrupt the rebuild from here on, run it again."));
    var status = client.awaitIdle(timeout);
    if (!status.path("idle").asBoolean()) {
      throw new CommandFailed(
          status.has("idle") ? ExitCode.NOT_YET : ExitCode.REFUSED,
          client.whyNotIdle(status) + "; do not empty the tables, and run the rebuild again");
    }
    acceptLateRequests(status);
    if (options.command.isPresent()) {
      empty(options.command.get());
    } else if (!Question.confirm(
        output,
        List.of(
            "No handler is running. Now empty your tables.",
            "If a receiver or reader records events to drop repeats, mark its records as outdated."),
        "Are they empty?")) {
      throw refused(
          "the subscription stays paused; run the rebuild again, or resume it with --yes if you have emptied nothing");
    }
    return status;
  }

  /** A request that the receiver handles after the emptying comes before its flow's history. */
  private void acceptLateRequests(JsonNode status) {
    var risk = "requests have failed, and the receiver may still get or handle one that timed out";
    if (status.has("webhook")
        && status.path("failing_flows").asLong() > 0
        && !options.isConfirmed
        && !(options.asks()
            && Question.confirm(
                output, List.of("Some " + risk + "."), "Have you stopped or restarted it?"))) {
      throw refused(
          "the subscription stays paused, because %s; restart the receiver, run the rebuild again with --yes, and only then empty the tables"
              .formatted(risk));
    }
  }

  private void pause() {
    var reason = request.path("reason").asText().codePoints().limit(REASON_CHARACTERS).toArray();
    client.post(
        "pause",
        request.deepCopy().put("reason", UNFINISHED + ": " + new String(reason, 0, reason.length)));
  }

  private void confirm(JsonNode status, JsonNode plan) {
    if (!plan.has("waiting")) {
      throw refused("the consumer does not support rebuild; upgrade it to release 0.5 or newer");
    }
    var lines = describe(plan);
    if (SubscriptionText.isPaused(status)) {
      lines.add(
          "It is paused (%s), and will be resumed.".formatted(status.path("reason").asText()));
    }
    if (status.has("kafka") && client.consumerGroup().isEmpty() && !options.isConfirmed) {
      throw refused(
          "a Kafka reader must catch up before its tables are emptied; name its --consumer-group, or add --yes if you check that yourself");
    }
    if (options.asks()) {
      if (!Question.confirm(
          output, lines, options.isEmptied ? "Rebuild?" : "Pause it and rebuild?")) {
        throw refused("nothing was changed");
      }
      return;
    }
    output.print(lines);
    if (!options.isConfirmed && lacking(plan) > 0) {
      throw refused(
          "the rebuilt model would lack up to %s, which are no longer stored; add --yes to rebuild anyway"
              .formatted(MissText.events(lacking(plan))));
    }
    if (!options.isConfirmed && plan.has("warnings")) {
      throw refused("nothing was changed because of the warning; add --yes to rebuild anyway");
    }
  }

  /** A model must not have erased events anyway. */
  private static long lacking(JsonNode plan) {
    return plan.path("not_stored").asLong() - plan.path("erased").asLong();
  }

  private List<String> describe(JsonNode plan) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "A rebuild of subscription %s replays %s."
            .formatted(client.name(), MissText.events(plan.path("events"))));
    lines.add("It keeps the order only within each flow, not between flows.");
    lines.addAll(MissText.limits(plan));
    return lines;
  }

  /** The command's output goes to standard error, because standard output may have to be JSON. */
  private void empty(String command) throws InterruptedException {
    output.print(List.of("No handler is running. Emptying the tables."));
    String failure;
    try {
      int code =
          new ProcessBuilder("sh", "-ec", "exec >&2\n" + command).inheritIO().start().waitFor();
      if (code == 0) {
        return;
      }
      failure = "ended with exit code " + code;
    } catch (IOException e) {
      failure = "did not start: " + e.getMessage();
    }
    throw refused(
        "the command of --empty-with %s; the subscription stays paused until you run the rebuild again"
            .formatted(failure));
  }

  /** After a finished rebuild, the tables are no longer empty. */
  private JsonNode requireIdle() {
    var status = client.statusWithReader();
    if (!SubscriptionText.isPaused(status)) {
      throw refused(
          "--emptied needs a paused subscription, but %s is not; either a rebuild has finished, or you have to pause it and then empty the tables"
              .formatted(client.name()));
    }
    if (!status.path("idle").asBoolean()) {
      throw refused(client.whyNotIdle(status) + "; once it is idle, " + AGAIN);
    }
    pause();
    acceptLateRequests(status);
    return status;
  }

  private static void requireSamePause(JsonNode before, JsonNode now) {
    if (!SubscriptionText.isPaused(now) || !now.path("since").equals(before.path("since"))) {
      throw refused("the subscription was resumed meanwhile; " + AGAIN);
    }
  }
}
