package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.terminal.Text.age;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.SourceId;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Describes subscriptions for people, with commands that can be pasted.
 *
 * @param source of the flows, if the consumer has several
 * @param connection the options that lead a pasted command to the same consumer
 */
public record SubscriptionText(Terminal terminal, Optional<String> source, String connection) {
  /** It begins the reason with which the consumer pauses a subscription's former name. */
  private static final String RENAMED = "its progress has moved to subscription ";

  private static final Set<String> ORDINARY_STATES =
      Set.of("handled", "waiting", "failing", "passed");
  private static final String INDENT = "  ";
  private static final int SKIPS_SHOWN = 10;

  /** Only the commands for a named source say how to connect. */
  public static SubscriptionText of(Terminal terminal, Optional<String> source, Servers servers) {
    return new SubscriptionText(
        terminal,
        source,
        source
            .filter(key -> SourceId.parse(key).isEmpty())
            .map(ignored -> servers.consumerOptions())
            .orElse(""));
  }

  static List<String> list(JsonNode subscriptions, Terminal terminal) {
    return new Table(
            Column.id("name"),
            Column.word("state"),
            Column.number("lag"),
            Column.text("oldest").of(each -> age(each.path("oldest_unhandled_at"))),
            Column.number("failing flows").at("/failing_flows"),
            Column.number("attempts").at("/last_error/attempts"),
            Column.id("last error").of(each -> error(each.path("last_error"))))
        .withNote(SubscriptionText::note)
        .add(subscriptions)
        .linesOr("No subscriptions.", terminal);
  }

  private static String note(JsonNode subscription) {
    List<String> notes = new ArrayList<>();
    if (isPaused(subscription)) {
      notes.add("paused: " + subscription.path("reason").asText());
    }
    if (subscription.path("missed").asLong() > 0) {
      notes.add(
          "missed up to %s, which the action show lists"
              .formatted(MissText.events(subscription.path("missed"))));
    }
    if (!subscription.path("idle").asBoolean(true)) {
      notes.add("handlers may still be running");
    }
    if (subscription.has("to_replay")) {
      notes.add("a replay has yet to queue " + MissText.events(subscription.path("to_replay")));
    }
    for (var topic : subscription.path("changed_topics")) {
      notes.add("topic %s has changed, which the command topics shows".formatted(topic.asText()));
    }
    for (var source : subscription.path("unusable_sources")) {
      notes.add(
          "source %s is unusable and not counted; GET /sources has the cause"
              .formatted(source.asText()));
    }
    return String.join("; ", notes);
  }

  /** The events that workers are handling now. */
  static List<String> running(JsonNode events, Terminal terminal) {
    if (events.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.id("running flow").at("/flow_id"),
            Column.number("seq"),
            Column.number("attempt"),
            Column.id("source"));
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(table.add(events).lines(terminal));
    return List.copyOf(lines);
  }

  /** The failing flows of one source, and the commands for the first of them. */
  List<String> failing(String name, List<JsonNode> failures) {
    if (failures.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.id("failing flow").at("/flow_id"),
            Column.number("seq"),
            Column.number("attempts"),
            Column.text("retry at").at("/retry_at"));
    table.withNote(SubscriptionText::error).add(failures);
    List<String> lines = new ArrayList<>(List.of(""));
    source.ifPresent(id -> lines.add("Source " + id + ":"));
    lines.addAll(table.lines(terminal));
    if (isHeld(failures.getFirst())) {
      lines.add("To see how the topic has changed, and what to do:");
      lines.add(Hint.command("topics", name, connection));
    } else {
      lines.add("To retry or skip a flow's failed event, for example:");
      lines.addAll(retryAndSkip(name, failures.getFirst()));
    }
    return List.copyOf(lines);
  }

  /** The skipped events of one source, and the command that replays them. */
  List<String> skipped(String name, List<JsonNode> skips) {
    if (skips.isEmpty()) {
      return List.of();
    }
    var table =
        new Table(
            Column.id("skipped flow").at("/flow_id"),
            Column.number("seq"),
            Column.text("kind").of(each -> each.path("kind").asText("(no longer stored)")),
            Column.text("skipped at").at("/at"));
    table.withNote(SubscriptionText::skippedBy).add(skips);
    List<String> lines = new ArrayList<>(List.of(""));
    source.ifPresent(id -> lines.add("Source " + id + ":"));
    lines.addAll(table.lines(terminal));
    if (skips.stream().anyMatch(each -> each.path("stored").asBoolean())) {
      lines.add("To replay the skipped events:");
      lines.add(replaySkipped(name, ""));
    }
    return List.copyOf(lines);
  }

  private List<String> skipsOfFlow(JsonNode progress) {
    List<String> lines = new ArrayList<>();
    var skips = progress.path("skips");
    for (var skip : skips.valueStream().limit(SKIPS_SHOWN).toList()) {
      lines.addAll(
          Text.wrapped(
              "Seq %d%s was skipped at %s %s"
                  .formatted(
                      skip.path("seq").asLong(),
                      skip.path("stored").asBoolean() ? "" : ", which is no longer stored,",
                      skip.path("at").asText(),
                      skippedBy(skip)),
              terminal.columns(),
              INDENT));
    }
    if (skips.size() > SKIPS_SHOWN) {
      lines.add(
          INDENT
              + "It has skipped %s in all.".formatted(MissText.events(progress.path("skipped"))));
    }
    if (skips.valueStream().anyMatch(each -> each.path("stored").asBoolean())) {
      var flow = Printable.shellQuoted(skips.path(0).path("flow_id").asText());
      lines.add(INDENT + "To replay the flow's skipped events:");
      lines.add(replaySkipped(progress.path("name").asText(), " --flow=" + flow));
    }
    return lines;
  }

  private String replaySkipped(String name, String filter) {
    return Hint.command(
        "subscriptions replay", name, " --skipped" + filter + place() + " --reason TEXT");
  }

  private static String skippedBy(JsonNode skip) {
    return "by %s: %s".formatted(skip.path("actor").asText(), skip.path("reason").asText());
  }

  /** How far a subscription is with one flow and, if it is stalled, why and what helps. */
  public List<String> ofFlow(JsonNode progress) {
    long handled = progress.path("handled_seq").asLong();
    long lag = progress.path("lag").asLong();
    var state = progress.path("state").asText();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Subscription %s%s: %s, %s."
            .formatted(
                progress.path("name").asText(),
                state.equals("active") ? "" : " (" + state + ")",
                handled == 0 ? "nothing handled" : "last handled seq " + handled,
                lag == 0
                    ? "no lag"
                    : "lag %d, oldest %s"
                        .formatted(lag, age(progress.path("oldest_unhandled_at")))));
    lines.addAll(states(progress.path("states")));
    for (var running : progress.path("running")) {
      lines.add(
          INDENT
              + "A worker is handling seq %d now, on attempt %d."
                  .formatted(running.path("seq").asLong(), running.path("attempt").asLong()));
    }
    if (lag > 0) {
      lines.addAll(stall(progress));
    }
    lines.addAll(skipsOfFlow(progress));
    if (progress.path("missed").asLong() > 0) {
      lines.addAll(
          advice(
              "It has missed up to %s of this flow."
                  .formatted(MissText.events(progress.path("missed"))),
              "Look at the cause, and then replay or acknowledge them:",
              List.of(
                  Hint.command("subscriptions show", progress.path("name").asText(), connection))));
    }
    return lines;
  }

  /** The last handled seq and the lag say it all, unless an event has another state. */
  private List<String> states(JsonNode ranges) {
    if (ranges.findValuesAsText("state").stream().allMatch(ORDINARY_STATES::contains)) {
      return List.of();
    }
    var text =
        ranges.valueStream().map(SubscriptionText::range).collect(joining(", ", "Seq ", "."));
    return Text.wrapped(text, terminal.columns(), INDENT);
  }

  private static String range(JsonNode range) {
    long first = range.path("first_seq").asLong();
    long last = range.path("last_seq").asLong();
    var state = range.path("state").asText();
    return (first == last ? first + " " : first + "-" + last + " ")
        + switch (state) {
          case "acknowledged" -> "missed and acknowledged";
          case "unwanted" -> "not wanted";
          case "passed" -> "handled or not wanted";
          case "unknown" -> "not checked";
          default -> state;
        };
  }

  /** A line for each subscription with failing flows or misses, which a list of flows may lack. */
  public static List<String> needingAttention(JsonNode subscriptions) {
    return subscriptions
        .valueStream()
        .filter(each -> each.path("failing_flows").asLong() + each.path("missed").asLong() > 0)
        .map(each ->
            Hint.of(
                    "subscription %1$s: %2$,d failing flows, %3$,d missed events; see ./inorder subscriptions show %1$s")
                .formatted(
                    each.path("name").asText(),
                    each.path("failing_flows").asLong(),
                    each.path("missed").asLong()))
        .toList();
  }

  private List<String> stall(JsonNode progress) {
    var name = progress.path("name").asText();
    var since =
        "for %s: %s".formatted(age(progress.path("since")), progress.path("reason").asText());
    if (isPaused(progress) && progress.path("reason").asText().startsWith(Rebuild.UNFINISHED)) {
      return advice(
          "Paused " + since,
          "Its tables may be empty. Unless the rebuild is still running, run it again:",
          List.of(Hint.command("subscriptions rebuild", name, connection + " --reason TEXT")));
    }
    if (isPaused(progress) && progress.path("reason").asText().startsWith(RENAMED)) {
      return advice(
          "Paused " + since,
          "Once no worker uses this old name, delete it:",
          List.of(Hint.command("subscriptions delete", name, connection)));
    }
    if (isPaused(progress)) {
      return advice(
          "Paused " + since,
          "Resume it:",
          List.of(Hint.command("subscriptions resume", name, connection)));
    }
    if (isHeld(progress) || isHeld(progress.path("last_error"))) {
      return advice(
          "Its Kafka topic has changed, so the events are held.",
          "See how, and what to do:",
          List.of(Hint.command("topics", name, connection)));
    }
    if (progress.path("state").asText().equals("down")) {
      return advice(
          "The endpoint has been down " + since,
          "Start or fix the receiver; delivery then continues automatically. For its URL:",
          List.of(Hint.command("subscriptions show", name, connection)));
    }
    var failure = progress.path("last_error");
    if (failure.isMissingNode()) {
      return List.of();
    }
    return advice(
        "Seq %d failed on attempt %d: %s"
            .formatted(
                failure.path("seq").asLong(), failure.path("attempts").asLong(), error(failure)),
        "Fix the handler; the event is retried automatically. To retry it now, or skip it:",
        retryAndSkip(name, failure));
  }

  private List<String> advice(String why, String action, List<String> commands) {
    List<String> lines = new ArrayList<>(Text.wrapped("Why: " + why, terminal.columns(), INDENT));
    lines.addAll(Text.wrapped("Next action: " + action, terminal.columns(), INDENT));
    lines.addAll(commands);
    return lines;
  }

  private List<String> retryAndSkip(String name, JsonNode failure) {
    return List.of(
        onFailure("retry " + name, failure, ""),
        onFailure("skip " + name, failure, " --reason TEXT"));
  }

  /** The seq makes the consumer refuse the command once the flow has moved on. */
  private String onFailure(String actionAndName, JsonNode failure, String more) {
    var flow = failure.path("flow_id").asText();
    var options = " --seq " + failure.path("seq").asLong() + place() + more;
    return Hint.command("subscriptions " + actionAndName, flow, options);
  }

  /** The options that lead a pasted command to this source. */
  String place() {
    return source.map(id -> " --source " + Printable.shellQuoted(id)).orElse("") + connection;
  }

  /**
   * Whether a failure or an outage is due to a changed topic, where a skip would only lose events.
   */
  private static boolean isHeld(JsonNode cause) {
    return cause
        .path("error")
        .asText(cause.path("reason").asText())
        .endsWith("decides with inorder topics");
  }

  /** A failure's error without its stack trace. */
  static String error(JsonNode failure) {
    return failure.path("summary").asText();
  }

  public static boolean isPaused(JsonNode subscription) {
    return subscription.path("state").asText().equals("paused");
  }
}
