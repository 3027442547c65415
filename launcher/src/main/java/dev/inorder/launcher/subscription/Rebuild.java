package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.CommandFailed.refused;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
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
  private static final String MARK_OUTDATED =
      "What the receiver or reader keeps to drop repeats must be marked as outdated when its tables are emptied, or it drops the replay.";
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
        names = "--reader-done",
        description =
            "You make sure that a webhook receiver or Kafka reader has finished all that it was given before its tables are emptied.")
    private boolean isReaderDone;

    @Option(
        names = "--marks-outdated",
        description =
            "Whatever empties the tables of a webhook receiver or Kafka reader also marks its records of repeats as outdated.")
    private boolean marksOutdated;

    @Option(
        names = {"-y", "--yes"},
        description =
            "Repeat handled events or drop waiting ones without asking. Rebuild even if events are no longer stored or there is a warning. Resume even an unfinished rebuild.")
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
    var status = client.statusWithReader();
    var lines = describe(plan);
    doubt(status).ifPresent(why -> lines.add("It needs --reader-done, because " + why + "."));
    if (needsMarking(status)) {
      lines.add("It needs --marks-outdated. " + MARK_OUTDATED);
    }
    output.print(plan, () -> lines);
  }

  void run(Duration timeout) throws InterruptedException {
    var before = options.isEmptied ? requireIdle() : client.awaitQueued();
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
                "The model is %s when the lag is 0%s. The lag is %,d now."
                    .formatted(
                        notStored == 0 ? "complete" : "rebuilt from the stored events",
                        status.has("kafka") ? " and the reader has caught up" : "",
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
    requireReaderDone(status, options.asks());
    if (options.command.isPresent()) {
      empty(options.command.get());
    } else if (!Question.confirm(
        output,
        hasReader(status)
            ? List.of("No handler is running. Now empty your tables.", MARK_OUTDATED)
            : List.of("No handler is running. Now empty your tables."),
        hasReader(status) ? "Are they empty, and the records marked?" : "Are they empty?")) {
      throw refused(
          "the subscription stays paused; run the rebuild again, or resume it with --yes if you have emptied nothing");
    }
    return status;
  }

  /**
   * Why a reader may still get or handle a message, which would then come before its flow's
   * history. It is empty if Inorder can rule that out, or the operator has.
   */
  private Optional<String> doubt(JsonNode status) {
    if (options.isReaderDone || !hasReader(status)) {
      return Optional.empty();
    }
    if (status.has("webhook")) {
      return Optional.of(
          "a request that timed out may still be on its way; restart the receiver between the pause and the emptying");
    }
    if (options.isEmptied || client.consumerGroup().isEmpty()) {
      return Optional.of(
          "the Kafka reader must first have caught up; give %s its --consumer-group"
              .formatted(options.isEmptied ? "pause" : "rebuild"));
    }
    return Optional.of("Kafka may still store a record whose write has failed; repair that first")
        .filter(ignored -> status.path("failing_flows").asLong() > 0);
  }

  private void requireReaderDone(JsonNode status, boolean mayAsk) {
    var doubt = doubt(status);
    if (doubt.isPresent()
        && !(mayAsk
            && Question.confirm(
                output,
                List.of("Before the tables are emptied, note that " + doubt.get() + "."),
                "Has it finished all that it was given?"))) {
      throw refused(
          doubt.get()
              + (options.isEmptied
                  ? ". If you did not do so before you emptied the tables, do it and empty them again. Then add --reader-done"
                  : ". Add --reader-done if you make sure of that yourself"));
    }
  }

  private boolean needsMarking(JsonNode status) {
    return hasReader(status) && !options.marksOutdated;
  }

  /** An operator who is asked to empty the tables confirms the marking then. */
  private void requireMarking(JsonNode status) {
    if (needsMarking(status)
        && (options.isEmptied || options.command.isPresent())
        && !(options.asks()
            && Question.confirm(
                output,
                List.of(MARK_OUTDATED),
                options.isEmptied ? "Have you marked it?" : "Does --empty-with mark it?"))) {
      throw refused("add --marks-outdated once you have made sure of this: " + MARK_OUTDATED);
    }
  }

  private static boolean hasReader(JsonNode status) {
    return status.has("webhook") || status.has("kafka");
  }

  private void pause() {
    var reason = request.path("reason").asText().codePoints().limit(REASON_CHARACTERS).toArray();
    client.post(
        "pause",
        request.deepCopy().put("reason", UNFINISHED + ": " + new String(reason, 0, reason.length)));
  }

  private void confirm(JsonNode status, JsonNode plan) {
    var lines = describe(plan);
    if (SubscriptionText.isPaused(status)) {
      lines.add(
          "It is paused (%s), and will be resumed.".formatted(status.path("reason").asText()));
    }
    if (options.isEmptied || !options.asks()) {
      requireReaderDone(status, false);
    }
    requireMarking(status);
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
    return status;
  }

  private static void requireSamePause(JsonNode before, JsonNode now) {
    if (!SubscriptionText.isPaused(now) || !now.path("since").equals(before.path("since"))) {
      throw refused("the subscription was resumed meanwhile; " + AGAIN);
    }
  }
}
