package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Holder;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.flow.ExplainCommand;
import dev.inorder.launcher.flow.FlowCommand;
import dev.inorder.launcher.flow.ReceivedFlow;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder retry}. */
@Command(
    header = "Retry a stalled flow, or all that match a filter.",
    description = {
      "Redeliver the flow's next event, or make the consumer try to apply it again, depending on"
          + " where the flow is stalled. No event is skipped.",
      "",
      "Exit code 0 if the flow advanced or has nothing pending, 1 if it is still stalled, 4 if the"
          + " result is not known yet."
    },
    footer = {"", "Example: ./inorder retry A --reason \"the consumer is repaired\""})
public final class RetryCommand extends ClientCommand {
  private static final String BY_HAND = "manual retry";

  @Mixin private BulkRetry bulk = new BulkRetry();

  @Parameters(arity = "0..1", paramLabel = "FLOW", description = "The flow id.")
  private String flow = "";

  @Mixin private ActorOption actor = new ActorOption();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the audit log. Required for a quarantined event and with --all.")
  private Optional<String> reason = Optional.empty();

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Retry the flow, or with --all the blocked flows, received from this upstream.")
  private Optional<String> source = Optional.empty();

  @Override
  public Integer call() {
    if (flow.isEmpty() ? !bulk.isAll() || reason.isEmpty() : bulk.hasOptions()) {
      throw wrongUse(
          Hint.of(
              "specify either FLOW, or --all with --reason and any filters; see ./inorder retry --help"));
    }
    var given = source.map(text -> SourceOption.resolve(text, servers));
    if (bulk.isAll()) {
      bulk.run(servers, given, signature(), output);
      return ExitCode.DONE.code();
    }
    if (given.isPresent()) {
      return retry(ReceivedFlow.of(servers, given.get(), flow));
    }
    JsonNode found;
    try {
      found = servers.producer().get(Query.of("/flows/", flow));
    } catch (CommandFailed e) {
      return retry(ReceivedFlow.instead(e, servers, flow));
    }
    return servers.feed().hasRelay() ? retryByRelay(found) : retryAtReaders(found);
  }

  /** Only the service's own consumer is within reach, if it reads this feed. */
  private int retryAtReaders(JsonNode found) {
    var own =
        ReceivedFlow.inUpstreams(servers, flow).stream()
            .filter(each ->
                each.json().at("/upstream/source").asText().equals(servers.producerSource()))
            .filter(
                each -> each.isStalled() || each.json().path("progress").asText().equals("ready"))
            .findFirst();
    if (own.isPresent()) {
      return retry(own.get());
    }
    if (found.path("readers").valueStream().anyMatch(reader -> reader.has("stalled"))) {
      return tell(
          explain(),
          "Flow " + flow + " is stalled at a reader, so retry it there.",
          ExitCode.REFUSED);
    }
    return tell(
        explain(),
        "This service's own flow %s is not stalled. For an upstream's flow, add --source NAME."
            .formatted(flow),
        ExitCode.DONE);
  }

  /** A parked flow needs no request: it is fetched again automatically. */
  private int retry(ReceivedFlow before) {
    var query = Query.of("/projection/", flow).below("/apply").with("source", before.source());
    long applied =
        before.json().has("progress")
            ? servers.consumer().post(query, signature()).body().path("applied").asLong()
            : 0;
    var after = ReceivedFlow.of(servers, before.source(), flow);
    boolean isFailing =
        after.json().path("subscriptions").valueStream().anyMatch(each -> each.has("last_error"));
    boolean hasMoved = after.applied() > before.applied();
    var lines =
        new ArrayList<>(
            List.of(
                "Applied %d more events of %s from %s."
                    .formatted(after.applied() - before.applied(), flow, before.source())));
    lines.addAll(after.explain(output.terminal()));
    output.print(after.json().put("applied", applied), () -> lines);
    return (hasMoved || !(after.isStalled() || isFailing) ? ExitCode.DONE : ExitCode.REFUSED)
        .code();
  }

  private int retryByRelay(JsonNode found) {
    var ledgers = found.path("ledgers");
    long next = ledgers.path("applied").asLong() + 1;
    while (FlowCommand.isAcknowledged(found, next)) {
      next++;
    }
    boolean isCommitted = next <= ledgers.path("committed").asLong();
    if (isCommitted && next > ledgers.path("accepted").asLong()) {
      return sendNext(found, next);
    }
    // The consumer may also stand before steps that did not come from this producer.
    if (isCommitted || found.path("processing").has("since")) {
      return apply(found);
    }
    var explanation = explain();
    if (explanation.has("unhandled")) {
      var line =
          Hint.of("Flow %s is stalled in a subscription; see ./inorder subscriptions show %s");
      var subscription = explanation.at("/unhandled/subscription").asText();
      return tell(explanation, line.formatted(flow, subscription), ExitCode.REFUSED);
    }
    return explanation.path("holder").asText().equals(Holder.OPERATOR.word())
        ? tell(explanation, "Flow " + flow + " has no event that can be retried.", ExitCode.REFUSED)
        : tell(explanation, "Flow " + flow + " has no pending events.", ExitCode.DONE);
  }

  private int sendNext(JsonNode found, long seq) {
    var refused = Optional.ofNullable(found.path("delivery").path("event_id").textValue());
    if (refused.isPresent() && reason.isEmpty()) {
      throw wrongUse(
          "the consumer rejected %s: %s; fix the cause, then describe the fix with --reason"
              .formatted(refused.get(), found.path("delivery").path("reason").asText()));
    }

    return refused.isPresent() ? send(refused.get()) : sendAfter(seq - 1);
  }

  /** Sends the event that follows a seq. */
  private int sendAfter(long seq) {
    var next = servers.producer().list(Query.outboxOf(flow, seq), 1);
    return next.isEmpty()
        ? tell(explain(), "Flow " + flow + " has already advanced.", ExitCode.DONE)
        : send(next.getFirst().at("/event/event_id").asText());
  }

  private int send(String event) {
    var query = Query.of("/outbox/", event).below("/redeliver");
    var entry = servers.producer().post(query, signature()).body();
    if (entry.path("accepted").asBoolean()) {
      return tell(entry, event + " was redelivered and accepted.", ExitCode.DONE);
    }
    var refusal = entry.path("delivery").path("reason").asText();
    return refusal.isEmpty()
        ? tell(entry, event + " is queued for redelivery and not accepted yet.", ExitCode.NOT_YET)
        : tell(entry, event + " was redelivered and rejected: " + refusal + ".", ExitCode.REFUSED);
  }

  /** Who does it and why, to be kept. */
  private ObjectNode signature() {
    return actor.request(reason.orElse(BY_HAND));
  }

  private int apply(JsonNode found) {
    var query =
        Query.of("/projection/", flow).below("/apply").with("source", servers.relayedSource());
    var run = servers.consumer().post(query, signature()).body();
    long applied = run.path("applied").asLong();
    var stopped = run.path("stopped").asText();
    if (applied > 0) {
      return tell(run, "Applied %d more events of %s.".formatted(applied, flow), ExitCode.DONE);
    }
    if (stopped.equals("idle") && found.path("erasure").asText().equals("erasing")) {
      return tell(
          explain(), "The erasure of flow " + flow + " has not finished.", ExitCode.REFUSED);
    }
    if (stopped.equals("idle")) {
      // The consumer has nothing to apply of what it had accepted. Either it has done so just now,
      // or it has lost it; the steps before the last one are then asked for by themselves.
      return sendAfter(Math.max(0, found.at("/ledgers/committed").asLong() - 1));
    }
    return tell(
        run, "Retried flow " + flow + ", but applied nothing: " + stopped + ".", ExitCode.REFUSED);
  }

  private JsonNode explain() {
    return ExplainCommand.ask(servers.producer(), flow);
  }

  /** Says what was done and, unless that was enough, whose move it is now. */
  private int tell(JsonNode answer, String line, ExitCode exitCode) {
    output.print(
        answer,
        () -> {
          List<String> lines = new ArrayList<>(List.of(line));
          if (exitCode != ExitCode.DONE) {
            lines.addAll(ExplainCommand.lines(explain(), servers, output.terminal()));
          }
          return lines;
        });
    return exitCode.code();
  }
}
