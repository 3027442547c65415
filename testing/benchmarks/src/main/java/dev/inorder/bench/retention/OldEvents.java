package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Session;
import dev.inorder.event.EventReader;
import dev.inorder.event.History;
import dev.inorder.launcher.client.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Fills both databases with finished {@link Orders} that were applied a month ago. It inserts the
 * rows that the services would have written, in a fraction of their time.
 */
final class OldEvents {
  private static final int FLOWS_IN_A_BATCH = 5_000;
  private static final int STEPS = Orders.STEPS.size();
  private static final long POLL_NANOS = 50_000_000;

  private final Setup setup;
  private final Pipe pipe;
  private final int flows;
  private final long at = Instant.now().minus(Duration.ofDays(30)).toEpochMilli();

  /** The positions are the same on both sides. */
  private record Row(
      long position, String eventId, String flowId, int seq, String body, String history) {
    String step() {
      return Orders.STEPS.get(seq - 1);
    }
  }

  private record Flow(String id, List<Row> rows) {}

  private OldEvents(Setup setup, Pipe pipe, int flows) {
    this.setup = setup;
    this.pipe = pipe;
    this.flows = flows;
  }

  /** The services are stopped before and after. They pair up over one real flow, the first. */
  static void seed(Setup setup, Pipe pipe, int flows) {
    var events = new OldEvents(setup, pipe, flows);
    events.commitFirstFlow();
    Pipe.SIDES.parallelStream().forEach(events::fill);
  }

  private void commitFirstFlow() {
    pipe.start("off");
    pipe.define(Orders.TYPE, Orders.DEFINITION);
    var first = flow(0);
    try (var producer = new Connection(pipe.stand.url(Service.PRODUCER));
        var session = pipe.session(Service.PRODUCER)) {
      Orders.commit(
          producer, List.of(first.id), first.rows.stream().map(Row::eventId).iterator()::next);
      pipe.stand.await(() -> session.number("SELECT max(applied) FROM flow"), STEPS, POLL_NANOS);
    }
    pipe.stop();
  }

  private void fill(Service side) {
    try (var session = pipe.session(side)) {
      for (int from = 1; from < flows; from += FLOWS_IN_A_BATCH) {
        var batch =
            IntStream.range(from, Math.min(flows, from + FLOWS_IN_A_BATCH))
                .mapToObj(OldEvents::flow)
                .toList();
        if (side == Service.PRODUCER) {
          commit(session, batch);
        } else {
          apply(session, batch);
        }
      }
      if (side == Service.PRODUCER) {
        finishProducer(session);
      } else {
        finishConsumer(session);
      }
      if (setup.isPostgres()) {
        session.execute("VACUUM (FREEZE, ANALYZE)");
        session.execute("CHECKPOINT");
      }
    }
  }

  private void commit(Session producer, List<Flow> batch) {
    var flow =
        "(flow_id, history, seq, state, amount, type%s) VALUES (?, ?, 4, 'shipped', 0, 'order'%s)";
    var event =
        "(position, event_id, flow_id, seq, body, history, committed_at, accepted_at%s) VALUES (?, ?, ?, ?, ?, ?, ?, ?%s)";
    var events =
        ofRows(
            batch,
            row ->
                List.of(
                    row.position, row.eventId, row.flowId, row.seq, row.body, row.history, at, at));
    if (setup.isPostgres()) {
      producer.executeForEach("INSERT INTO flow_state " + flow.formatted("", ""), ofFlows(batch));
      producer.executeForEach(
          "INSERT INTO flow_applied (flow_id, applied, applied_at) VALUES (?, 4, ?)",
          batch.stream().map(each -> List.<Object>of(each.id, at)).toList());
      producer.executeForEach("INSERT INTO outbox_log " + event.formatted("", ""), events);
    } else {
      producer.executeForEach(
          "INSERT INTO flow " + flow.formatted(", applied, applied_at", ", 4, " + at),
          ofFlows(batch));
      producer.executeForEach("INSERT INTO outbox " + event.formatted(", accepted", ", 1"), events);
    }
  }

  private void apply(Session consumer, List<Flow> batch) {
    consumer.executeForEach(
        "INSERT INTO projection (flow_id, history, last_seq, state, held, amount, type) VALUES (?, ?, 4, 'shipped', 0, 0, 'order')",
        ofFlows(batch));
    consumer.executeForEach(
        setup.isPostgres()
            ? "INSERT INTO inbox_log (position, event_id, flow_id, seq, body, received_at) VALUES (?, ?, ?, ?, ?, ?)"
            : "INSERT INTO inbox (position, event_id, flow_id, seq, body, received_at, state) VALUES (?, ?, ?, ?, ?, ?, 'applied')",
        ofRows(
            batch, row -> List.of(row.position, row.eventId, row.flowId, row.seq, row.body, at)));
    consumer.executeForEach(
        "INSERT INTO effect (position, event_id, flow_id, seq, kind, moved_to, at, held) VALUES (?, ?, ?, ?, ?, ?, ?, 0)",
        ofRows(
            batch,
            row ->
                List.of(
                    row.position,
                    row.eventId,
                    row.flowId,
                    row.seq,
                    "order." + row.step(),
                    row.step(),
                    at)));
  }

  /** The relay would otherwise report every effect, for minutes. SqlChanges defines the text. */
  private void finishProducer(Session producer) {
    backdate(producer, setup.isPostgres() ? "outbox_log" : "outbox", "committed_at");
    var last = flow(flows - 1).rows.getLast();
    var known =
        producer.numbers("SELECT position, 0 FROM consumer_position").keySet().iterator().next();
    var moved =
        known.replaceFirst(
            "\\.\\d+\\.[^.]+\\.", ".%d.%x.".formatted(last.position, last.eventId.hashCode()));
    producer.executeForEach("UPDATE consumer_position SET position = ?", List.of(List.of(moved)));
  }

  private void finishConsumer(Session consumer) {
    backdate(consumer, setup.isPostgres() ? "inbox_log" : "inbox", "received_at");
    backdate(consumer, "effect", "at");
  }

  /** Makes the first flow as old as the others, and has new rows follow the last. */
  private void backdate(Session session, String table, String column) {
    session.execute(
        "UPDATE %s SET %s = %d WHERE position <= %d".formatted(table, column, at, STEPS));
    if (setup.isPostgres()) {
      session.execute(
          "SELECT setval(pg_get_serial_sequence('%s', 'position'), %d)"
              .formatted(table, (long) flows * STEPS));
    }
  }

  private static List<List<Object>> ofFlows(List<Flow> batch) {
    return batch.stream()
        .map(flow -> List.<Object>of(flow.id, flow.rows.getLast().history))
        .toList();
  }

  private static List<List<Object>> ofRows(List<Flow> batch, Function<Row, List<Object>> columns) {
    return batch.stream().flatMap(flow -> flow.rows.stream()).map(columns).toList();
  }

  private static Flow flow(int number) {
    var id = "order:" + (100_000_000 + number);
    List<Row> rows = new ArrayList<>();
    var history = History.START;
    for (int seq = 1; seq <= STEPS; seq++) {
      var eventId = id + "-" + seq;
      var event =
          EventReader.readStored(
              "{\"event_id\":\"%s\",\"flow_id\":\"%s\",\"kind\":\"order.%s\",\"payload\":%s,\"schema\":1,\"seq\":%d}"
                  .formatted(eventId, id, Orders.STEPS.get(seq - 1), Orders.PAYLOAD, seq));
      history = history.then(event);
      rows.add(
          new Row((long) number * STEPS + seq, eventId, id, seq, event.body(), history.text()));
    }
    return new Flow(id, rows);
  }
}
