package dev.inorder.launcher.subscription;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Shows a subscription's failing flows by their error, and retries or skips many of them.
 *
 * @param connection the options that lead a pasted command to the same consumer
 */
record ManyFailures(SubscriptionClient client, Output output, String connection) {
  /** Which of the failing flows to act on. */
  static final class Options {
    @Option(names = "--all", description = "Retry all failing flows.")
    private boolean isAll;

    @Option(
        names = "--group",
        paramLabel = "ID",
        description = "Retry or skip the flows of a group that errors lists.")
    private Optional<String> group = Optional.empty();

    @Option(
        names = "--plan",
        paramLabel = "ID",
        description =
            "What the dry run of a skip has shown. Nothing is skipped if the group has other events by now.")
    private Optional<String> plan = Optional.empty();

    boolean isGiven() {
      return isAll || group.isPresent();
    }

    boolean isAmbiguous() {
      return isAll && group.isPresent();
    }

    boolean hasPlan() {
      return plan.isPresent();
    }
  }

  void list() {
    var errors = client.errors();
    var groups = errors.path("items");
    List<String> lines = new ArrayList<>();
    lines.add(
        "Subscription %s has %s%s."
            .formatted(
                client.name(),
                errors.path("counted_all").asBoolean() ? "" : "more than ",
                flows(errors.path("failing_flows"), "failing ")));
    groups.forEach(group -> lines.addAll(describe(group)));
    long listed = groups.valueStream().mapToLong(group -> group.path("flows").asLong()).sum();
    if (listed < errors.path("failing_flows").asLong()) {
      lines.add("");
      lines.add(
          "Other errors, which are not listed: %,d."
              .formatted(errors.path("failing_flows").asLong() - listed));
    }
    errors
        .path("unusable_sources")
        .forEach(source ->
            lines.add("Source %s is unusable and not counted.".formatted(source.asText())));
    if (!groups.isEmpty()) {
      var group = " --group " + groups.at("/0/group").asText();
      lines.add("");
      lines.add("Once the cause is fixed, retry all flows or one group:");
      lines.add(command("retry", " --all"));
      lines.add(command("retry", group));
      lines.add("To see what a skip of that group would drop:");
      lines.add(command("skip", group + " --dry-run"));
    }
    output.print(errors, () -> lines);
  }

  private static List<String> describe(JsonNode group) {
    var latest = group.at("/latest/0");
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(
        "Group %s, %s: %s"
            .formatted(
                group.path("group").asText(),
                flows(group.path("flows"), ""),
                group.path("pattern").asText()));
    lines.add(
        "  First failure at %s, last at %s."
            .formatted(group.path("first_at").asText(), group.path("last_at").asText()));
    lines.add(
        "  Seq %d of flow %s failed last:"
            .formatted(latest.path("seq").asLong(), latest.path("flow_id").asText()));
    latest
        .path("error")
        .asText()
        .lines()
        .forEach(line -> lines.add("    " + line.replace("\t", "  ")));
    return lines;
  }

  /**
   * Each request does about a second of the work. An interrupted action leaves the rest as it was.
   */
  void act(String action, ObjectNode request, Options options) {
    options.group.ifPresent(group -> request.put("group", group));
    options.plan.ifPresent(plan -> request.put("plan", plan));
    var first = client.post(action, request);
    var last = first;
    while (last.has("next_cursor")) {
      output.print(
          List.of(
              "%,d of %s are done."
                  .formatted(last.path("done").asLong(), flows(last.path("flows"), ""))));
      last = client.post(action, request.put("cursor", last.path("next_cursor").asText()));
    }
    var result = ((ObjectNode) last).put("counted_all", first.path("counted_all").asBoolean());
    output.print(result, () -> outcome(action, result, options));
    if (action.equals("skip")
        && result.has("done")
        && result.path("done").asLong() < result.path("flows").asLong()) {
      output.warn(
          "the other flows were being tried, or had failed again; pause the subscription, and repeat the dry run");
      output.failLater(ExitCode.NOT_YET);
    }
  }

  private List<String> outcome(String action, JsonNode result, Options options) {
    boolean isDryRun = result.path("dry_run").asBoolean();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s: %s in subscription %s"
            .formatted(
                isDryRun ? "dry run, would be " : "",
                result.path("result").asText(),
                flows(result.path(result.has("done") ? "done" : "flows"), "failing "),
                client.name()));
    if (action.equals("retry") && result.path("held").asLong() > 0) {
      lines.add("Workers were already trying %,d more.".formatted(result.path("held").asLong()));
    }
    if (!result.path("counted_all").asBoolean()) {
      lines.add("Counting stopped at its limit, so the group may have more flows.");
    }
    if (action.equals("skip") && isDryRun && result.path("flows").asLong() > 0) {
      lines.add("Each flow's later events then follow, so a replayed one would come after them.");
      lines.add("Pause the subscription, and drop the failed event of each with:");
      lines.add(
          command(
              "skip",
              " --group %s --plan %s --reason TEXT"
                  .formatted(options.group.orElseThrow(), result.path("plan").asText())));
    }
    return lines;
  }

  private String command(String action, String options) {
    var place = new SubscriptionText(output.terminal(), client.source(), connection).place();
    return Hint.command("subscriptions " + action, client.name(), options + place);
  }

  private static String flows(JsonNode count, String adjective) {
    return "%,d %s%s".formatted(count.asLong(), adjective, count.asLong() == 1 ? "flow" : "flows");
  }
}
