package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder flow}. */
public @Command(
    header = "Show a flow's progress, or an overview of all flows.",
    description = {
      "Show whether each event of a flow is committed at the producer and accepted and applied at"
          + " the consumer or its readers, and what the flow is waiting for.",
      "Without FLOW, show totals and list the flows, starting with those that need attention."
    },
    footer = {"", "Example: ./inorder flow --show attention"}) final class FlowCommand
    extends ClientCommand {
  private static final int STEPS_SHOWN = 20;
  private static final int FLOWS_SHOWN = 50;

  /** Applied steps that are shown before the first one that waits. */
  private static final int CONTEXT = 5;

  @Parameters(arity = "0..1", paramLabel = "FLOW", description = "The flow id.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--show",
      paramLabel = "FILTER",
      description =
          "Only flows in this category: attention, to_send, to_apply, gap, blocked, quarantined"
              + " or unhandled.")
  private Optional<String> show = Optional.empty();

  @Option(
      names = "--starts-with",
      paramLabel = "TEXT",
      description = "Only flow ids with this prefix.")
  private Optional<String> start = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Maximum number of flows, 1 to 200. Default: 50.")
  private Optional<Integer> limit = Optional.empty();

  @Option(names = "--type", paramLabel = "TYPE", description = "Only flows of this type.")
  private Optional<String> type = Optional.empty();

  @Option(
      names = "--after-seq",
      paramLabel = "N",
      description =
          "Show the "
              + STEPS_SHOWN
              + " events after this seq. Default: the latest, or those around the first unapplied event.")
  private Optional<Long> afterSeq = Optional.empty();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description =
          "Show the flow as it was received from this upstream. Default: the producer's own flow, or else that of the only upstream that has it.")
  private Optional<String> source = Optional.empty();

  @Override
  public Integer call() {
    var given = source.map(text -> SourceOption.resolve(text, servers));
    if (flow.isPresent()) {
      given.ifPresentOrElse(
          key -> print(ReceivedFlow.of(servers, key, flow.get())), () -> printOwn(flow.get()));
    } else if (given.isPresent()) {
      Listing.checkLimit(limit.orElse(FLOWS_SHOWN));
      new SourceOverview(servers, given.get(), type, start.orElse(""), limit.orElse(FLOWS_SHOWN))
          .print(show, output);
    } else {
      var producer = servers.producer();
      producer.requireRightService(); // The consumer has an overview too.
      var overview = producer.get(overview());
      output.print(overview, () -> new Overview(overview).lines(output.terminal()));
      if (!output.isJson()) {
        printNeighbours();
      }
    }
    return ExitCode.DONE.code();
  }

  private void printOwn(String id) {
    JsonNode found;
    try {
      found = servers.producer().get(Query.of("/flows/", id));
    } catch (CommandFailed e) {
      print(ReceivedFlow.instead(e, servers, id));
      return;
    }
    if (!output.isJson()) {
      output.print(lines(id, found));
    }
    if (servers.knowsConsumer()) {
      ExplainCommand.addConsumersView(found, id, servers, output)
          .filter(servers::isConsumerOutage)
          .ifPresent(outage -> output.failLater(outage.exitCode()));
    }
    output.print(found, List::of);
  }

  private void print(ReceivedFlow received) {
    boolean isIdle = received.json().path("progress").asText().equals("idle");
    long after =
        afterSeq.orElse(Math.max(0, received.applied() - (isIdle ? STEPS_SHOWN : CONTEXT)));
    long deleted = DeletionText.baseSeq(received.json());
    var events = received.events(after, STEPS_SHOWN + 1);
    var shown = events.stream().limit(STEPS_SHOWN).toList();
    received.json().putArray("events").addAll(shown);
    var lines = new ArrayList<>(List.of(received.heading()));
    lines.addAll(DeletionText.base(received.json(), "consumer"));
    lines.addAll(EventTable.of("state", "").add(shown).linesOr("No events.", output.terminal()));
    if (after > deleted || events.size() > shown.size()) {
      lines.add(
          "Showing %d events after seq %d; use --after-seq N for others."
              .formatted(shown.size(), after));
    }
    lines.addAll(received.explain(output.terminal()));
    output.print(received.json(), () -> lines);
  }

  /** The readers, and the upstreams of the same service. */
  private void printNeighbours() {
    var feed = servers.feed();
    var text = new NetworkText(output.terminal());
    if (feed.deliversToReaders()) {
      output.print(List.of(""));
      output.print(text.readers(feed.readers()));
    }
    if (feed.isInUse() && servers.knowsConsumer()) {
      var upstreams = upstreams();
      if (!upstreams.isEmpty()) {
        output.print(List.of(""));
        output.print(text.upstreams(upstreams));
        output.print(List.of("For the flows received from one, add --source NAME."));
      }
    }
  }

  private List<JsonNode> upstreams() {
    try {
      return servers.upstreams();
    } catch (CommandFailed e) {
      // A service may run a producer alone.
      return List.of();
    }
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
        servers.feed().hasRelay()
            ? eventTable(FlowCommand::accepted, entry -> applied(entry, found))
            : eventTable(
                entry -> atReaders(entry, found, "accepted"),
                entry -> atReaders(entry, found, "applied"));
    List<String> lines = new ArrayList<>();
    lines.add(heading(flow, found));
    lines.addAll(DeletionText.base(found, "producer"));
    long stored = committed - DeletionText.baseSeq(found);
    if (stored > 0 || !steps.isEmpty()) {
      lines.addAll(table.add(steps).lines(output.terminal()));
    }
    if (steps.size() < stored) {
      lines.add(
          "Showing %d of %,d events; use --after-seq N for others."
              .formatted(steps.size(), stored));
    }
    if (found.has("readers")) {
      lines.addAll(new NetworkText(output.terminal()).ofFlow(found.path("readers")));
    }
    lines.addAll(
        ExplainCommand.lines(ExplainCommand.ask(producer, flow), servers, output.terminal()));
    return lines;
  }

  private static Table eventTable(
      Function<JsonNode, String> accepted, Function<JsonNode, String> applied) {
    return new Table(
        Column.number("seq").at("/event/seq"),
        Column.text("kind").of(EventTable::kind),
        Column.id("event").at("/event/event_id"),
        Column.word("committed").of(ignored -> "yes"),
        Column.word("accepted").of(accepted),
        Column.word("applied").of(applied));
  }

  public static boolean isAcknowledged(JsonNode flow, long seq) {
    return flow.path("acknowledged_seqs").valueStream().anyMatch(each -> each.asLong() == seq);
  }

  private static String heading(String flow, JsonNode found) {
    var detail =
        found.has("type")
            ? "of type " + found.path("type").asText()
            : "with amount " + found.path("amount").asLong();
    return "%s is %s, %s".formatted(flow, DeletionText.state(found), detail);
  }

  /** Without a relay, an event has reached a stage once every reader says so. */
  private static String atReaders(JsonNode entry, JsonNode flow, String stage) {
    long seq = entry.at("/event/seq").asLong();
    if (!flow.has("readers")) {
      return "no reader";
    }
    if (isAcknowledged(flow, seq)) {
      return "acknowledged";
    }
    if (stage.equals("applied")) {
      return applied(entry, flow);
    }
    return seq <= flow.at("/ledgers/accepted").asLong() ? "yes" : "waiting";
  }

  private static String accepted(JsonNode entry) {
    var delivery = entry.at("/delivery/state").asText();
    return delivery.equals("accepted") ? "yes" : delivery;
  }

  private static String applied(JsonNode entry, JsonNode flow) {
    if (entry.at("/delivery/state").asText().equals("acknowledged")) {
      return "no";
    }
    var seq = entry.at("/event/seq");
    var done = flow.path("voided_seqs").valueStream().anyMatch(seq::equals) ? "voided" : "yes";
    return seq.asLong() <= flow.at("/ledgers/applied").asLong() ? done : "waiting";
  }
}
