package dev.inorder.producer.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.FlowId;
import dev.inorder.kit.http.EventStream;
import dev.inorder.kit.http.Request;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.Ledgers;
import dev.inorder.producer.watch.FlowWatches;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells one client of every step that comes a ledger further. The id of an event is how the ledgers
 * stand behind it, so that a client that comes back is told of what it missed without anything
 * being kept for it.
 */
final class HttpFlowStream implements EventStream.Source {
  /** Less than the time after which an idle connection is closed, here or by something between. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

  private static final Pattern ID =
      Pattern.compile("([0-9]{1,16})\\.([0-9]{1,16})\\.([0-9]{1,16})");

  private final FlowWatches watches;
  private final FlowId flow;
  private Optional<Ledgers> told;
  private Optional<FlowReport> shown = Optional.empty();

  /**
   * A stream that begins with how the flow stands, or behind what the client was told before.
   *
   * @param lastId the last id that the client has
   */
  HttpFlowStream(FlowWatches watches, FlowId flow, Optional<String> lastId) {
    this.watches = watches;
    this.flow = flow;
    this.told = lastId.map(HttpFlowStream::ledgers);
  }

  @Override
  public void send(EventStream to) throws IOException, InterruptedException {
    try (var watch = watches.watch(flow)) {
      while (!watches.isClosed()) {
        var report = watch.report();
        if (shown.filter(report::equals).isPresent()) {
          to.keepAlive();
        } else {
          tell(report, to);
        }
        watch.awaitChange(KEEP_ALIVE);
      }
    }
  }

  private void tell(FlowReport report, EventStream to) throws IOException {
    var now = report.ledgers();
    var at = told.orElse(now);
    for (var change = at.nextTo(now); change.isPresent(); change = at.nextTo(now)) {
      at = change.get().after();
      var step = change.get();
      if (report.has(step.ledger(), step.seq())) {
        to.send(
            step.ledger().word(),
            id(at),
            ProducerJson.change(flow, step)
                .<ObjectNode>setAll(ProducerJson.exception(report, step.seq())));
      }
    }
    boolean isAllTold = shown.filter(report::standsLike).isPresent() && at.equals(now);
    if (!isAllTold) {
      // How it stands at first, and what is no step forward: a flow stands still, or lost a step.
      to.send("flow", id(now), ProducerJson.report(report));
    }
    shown = Optional.of(report);
    told = Optional.of(now);
  }

  private static String id(Ledgers ledgers) {
    return "%d.%d.%d".formatted(ledgers.committed(), ledgers.accepted(), ledgers.applied());
  }

  private static Ledgers ledgers(String id) {
    var parts = ID.matcher(id);
    if (!parts.matches()) {
      throw Request.invalid("Last-Event-ID", "must be the id of an event of this stream");
    }
    return new Ledgers(
        Long.parseLong(parts.group(1)),
        Long.parseLong(parts.group(2)),
        Long.parseLong(parts.group(3)));
  }
}
