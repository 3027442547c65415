package dev.inorder.launcher.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder flow}. */
@Command(
    name = "flow",
    header = "Show a flow in all three ledgers, or those that need a look.",
    description = {
      "Show how far each step of a flow has come: committed at the producer, accepted and applied"
          + " at the consumer; and whose move it is.",
      "Without a flow, show what there is, and the flows that need a look first."
    },
    footer = {"", "Example: ./inorder flow --show attention"})
final class FlowCommand implements Callable<Integer> {
  private static final int STEPS_SHOWN = 20;

  /** Applied steps that are shown before the first one that waits. */
  private static final int CONTEXT = 5;

  @Mixin private Servers servers = new Servers();
  @Mixin private Output output = new Output();

  @Parameters(arity = "0..1", paramLabel = "FLOW", description = "The id of a flow.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--show",
      paramLabel = "WHICH",
      completionCandidates = Candidates.Shown.class,
      description =
          "Only flows of one kind: attention, to_send, to_apply, gap, blocked or quarantined.")
  private Optional<String> show = Optional.empty();

  @Option(
      names = "--starts-with",
      paramLabel = "TEXT",
      description = "Only flows whose id begins so.")
  private Optional<String> start = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "At most so many flows, 1 to 200; 50 if not given.")
  private Optional<Integer> limit = Optional.empty();

  @Option(names = "--type", paramLabel = "TYPE", description = "Only flows of this type.")
  private Optional<String> type = Optional.empty();

  @Option(
      names = "--after-seq",
      paramLabel = "N",
      description =
          "Show the flow's "
              + STEPS_SHOWN
              + " steps after this one. If not given, the last ones, or those around the first that is not applied.")
  private Optional<Long> afterSeq = Optional.empty();

  @Override
  public Integer call() {
    if (flow.isPresent()) {
      var found = servers.producer().get(Query.of("/flows/", flow.get()));
      output.print(found, () -> lines(flow.get(), found));
    } else {
      var producer = servers.producer();
      producer.requireRightProgram(); // The consumer has an overview too.
      var overview = producer.get(overview());
      output.print(overview, () -> new Overview(overview).lines(output.terminal()));
    }
    return ExitCode.DONE.code();
  }

  private Query overview() {
    return new Query("/overview")
        .with("show", show)
        .with("type", type)
        .with("starts_with", start)
        .with("limit", limit);
  }

  private List<String> lines(String flow, JsonNode found) {
    var producer = servers.producer();
    long committed = found.path("seq").asLong();
    long applied = found.path("ledgers").path("applied").asLong();
    long after = afterSeq.orElse(Math.max(0, Math.min(committed - STEPS_SHOWN, applied - CONTEXT)));
    var steps = producer.list(Query.outboxOf(flow, after), STEPS_SHOWN);
    var table =
        new Table(
            Column.number("step"),
            Column.text("kind"),
            Column.id("event"),
            Column.word("committed"),
            Column.word("accepted"),
            Column.word("applied"));
    steps.forEach(entry -> table.row(cells(entry, found)));
    List<String> lines = new ArrayList<>();
    lines.add(heading(flow, found));
    lines.addAll(table.lines(output.terminal()));
    if (steps.size() < committed) {
      lines.add(
          "Showing %d of %,d steps; use --after-seq N for others."
              .formatted(steps.size(), committed));
    }
    lines.addAll(ExplainCommand.lines(ExplainCommand.ask(producer, flow), output.terminal()));
    return lines;
  }

  static boolean isAcknowledged(JsonNode flow, long seq) {
    return flow.path("acknowledged_seqs").valueStream().anyMatch(each -> each.asLong() == seq);
  }

  private static String heading(String flow, JsonNode found) {
    var detail =
        found.has("type")
            ? "of type " + found.path("type").asText()
            : "with the amount " + found.path("amount").asLong();
    return "%s is %s, %s".formatted(flow, found.path("state").asText(), detail);
  }

  private static String[] cells(JsonNode entry, JsonNode flow) {
    long applied = flow.at("/ledgers/applied").asLong();
    var event = entry.path("event");
    var delivery = entry.path("delivery").path("state").asText();
    var done =
        flow.path("voided_seqs").valueStream().anyMatch(event.path("seq")::equals)
            ? "voided"
            : "yes";
    return new String[] {
      event.path("seq").asText(),
      EventTable.kind(entry),
      event.path("event_id").asText(),
      "yes",
      delivery.equals("accepted") ? "yes" : delivery,
      delivery.equals("acknowledged")
          ? "no"
          : event.path("seq").asLong() <= applied ? done : "waiting"
    };
  }
}
