package dev.inorder.system.random;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.system.handlers.Decisions;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.HandledTable;
import dev.inorder.system.handlers.Judge;
import dev.inorder.system.handlers.ReceiverLog.Entry;
import dev.inorder.system.handlers.RepeatRule;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * One subscription in one source. It gathers the evidence for the {@link Judge}.
 *
 * @param wants whether the subscription's definition asks for an event
 */
record Subscriber(Stage stage, Inbox inbox, String name, Predicate<Event> wants) {
  /** No wildcard matches an erasure. */
  static final Predicate<Event> WILDCARD = event -> !event.kind().isErasure();

  Decisions decisions() {
    return stage.decisions.computeIfAbsent(toString(), ignored -> new Decisions());
  }

  /** What was handled is read first, so that the rest of the evidence is at least as new. */
  List<String> faults() throws Exception {
    if (stage.logs.containsKey(name)) {
      var log = stage.received(name, inbox.source());
      var judge = judge();
      var faults = judge.ofReceiver(log);
      return faults.isEmpty()
          ? judge.ofReader(RepeatRule.processed(stage.server.url(), List.of(), log))
          : faults;
    }
    var rows = rows();
    return judge().ofTable(rows);
  }

  /** The events of the first flows whose state is shown wrongly. */
  List<String> misshown() throws Exception {
    var flows = inbox.get("/projection?with=subscriptions&limit=100&").required("items");
    Map<String, Set<Long>> handled =
        stage.logs.containsKey(name)
            ? stage.received(name, inbox.source()).stream()
                .filter(Entry::isAcknowledgement)
                .collect(groupingBy(Entry::flow, mapping(Entry::seq, toSet())))
            : rows().stream()
                .map(row -> row.split(" ", 3))
                .collect(groupingBy(row -> row[0], mapping(row -> Long.valueOf(row[1]), toSet())));
    var judge = judge();
    List<String> faults = new ArrayList<>();
    for (var flow : flows) {
      var id = flow.path("flow_id").asText();
      flow.path("subscriptions")
          .valueStream()
          .filter(each -> each.path("name").asText().equals(name))
          .forEach(own ->
              faults.addAll(
                  judge.ofStates(id, own.path("states"), handled.getOrDefault(id, Set.of()))));
    }
    return faults;
  }

  /** Returns when every event is accounted for. The applications should be stopped. */
  void awaitAccounted() {
    stage.awaitNone("accounting for " + this, this::faults, Judge::isLoss);
  }

  /** Returns when the consumer knows that a flow's events so far are handled. */
  void awaitHandled(FlowId flow, long seq) {
    stage
        .await("%s handles %s".formatted(this, flow))
        .until(() -> inbox.tables().cursor(name, flow) >= seq);
  }

  List<Miss> misses() throws SQLException {
    return inbox.tables().misses(name);
  }

  /** Requires {@code GET /missed} to count the misses that were judged, and acknowledges them. */
  void acknowledge() {
    stage.awaitNone("acknowledging for " + this, this::tryToAcknowledge, ignored -> true);
  }

  /** The path of an operator action in this source. */
  String path(String action) {
    return "/subscriptions/%s/%s?source=%s".formatted(name, action, inbox.source());
  }

  @Override
  public String toString() {
    return "subscription %s, %s".formatted(name, inbox);
  }

  private List<String> tryToAcknowledge() throws SQLException {
    var misses = misses();
    long events = misses.stream().mapToLong(miss -> miss.range().size()).sum();
    long shown =
        inbox
            .consumer()
            .get()
            .get("/missed")
            .body()
            .required("items")
            .valueStream()
            .filter(item -> item.path("subscription").asText().equals(name))
            .filter(item -> item.path("source").asText().equals(inbox.source()))
            .mapToLong(item -> item.path("events").asLong())
            .sum();
    if (shown != events) {
      return List.of("GET /missed shows %d of %d events".formatted(shown, events));
    }
    if (events == 0) {
      return List.of();
    }
    System.out.printf("random: up to %d events missed by %s%n", events, this);
    decisions().acknowledge(misses);
    var reply =
        inbox.consumer().get().post(path("acknowledge"), Stage.signed("\"events\":" + events));
    return reply.status() == 200 ? List.of() : List.of(reply.summary());
  }

  private List<String> rows() throws SQLException {
    return inbox.tables().database().orElseThrow().read(HandledTable.SELECT, name, inbox.source());
  }

  private Judge judge() throws Exception {
    var wanted = inbox.committed().call().stream().filter(wants).toList();
    return new Judge(wanted, decisions(), misses(), inbox.stalledFlows());
  }
}
