package dev.inorder.system.simulation;

import dev.inorder.event.Event;
import dev.inorder.event.Scalar;
import dev.inorder.producer.model.Advance.Placement;
import dev.inorder.system.AdvanceRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What protocol.md says, and nothing else: which answers are right, and what the tables hold. It
 * has maps in place of tables and shares no rule with the programs.
 */
final class Model {
  /** The next state, by state and kind. The type {@code audit} is a free stream. */
  private static final Map<String, String> TRANSITIONS =
      Map.ofEntries(
          Map.entry("new reserved", "reserved"),
          Map.entry("reserved confirmed", "confirmed"),
          Map.entry("confirmed released", "released"),
          Map.entry("new order.placed", "placed"),
          Map.entry("placed order.item_added", "placed"),
          Map.entry("placed order.paid", "paid"),
          Map.entry("paid order.shipped", "shipped"),
          Map.entry("new agent_run.planned", "thinking"),
          Map.entry("thinking agent_run.tool_called", "waiting"),
          Map.entry("waiting agent_run.tool_returned", "thinking"),
          Map.entry("thinking agent_run.finished", "finished"));

  private static final Map<Long, String> MEMBERS = Map.of(1L, "amount", 2L, "units");

  private final SequencedMap<String, List<Event>> committed = new TreeMap<>();
  private final Map<String, Event> committedById = new HashMap<>();
  private final SequencedMap<String, SequencedMap<Long, Event>> inbox = new TreeMap<>();
  private final Map<String, Event> inboxById = new HashMap<>();
  private final SequencedMap<String, List<Event>> applied = new TreeMap<>();
  private boolean supportsSchema2;
  private boolean consumerHasTypes;

  /** How the producer answers. */
  String advance(AdvanceRequest request) {
    var known = committedById.get(request.event().eventId().value());
    if (known != null) {
      return known.body().equals(placed(request, known.seq()).body()) ? "existing" : "conflict";
    }
    var steps = committed(flow(request.event()));
    var wish = placed(request, steps.size() + 1L);
    if (wish.seq() != steps.size() + 1) {
      return "stale";
    }
    if (!follows(steps, wish)) {
      return "invalid_transition";
    }
    committed.computeIfAbsent(flow(wish), ignored -> new ArrayList<>()).add(wish);
    committedById.put(wish.eventId().value(), wish);
    return "committed";
  }

  /** How the consumer answers. */
  String receive(Event event) {
    var known = inboxById.get(event.eventId().value());
    if (known != null) {
      return known.body().equals(event.body()) ? "duplicate" : "id_conflict";
    }
    var flow = inbox.computeIfAbsent(flow(event), ignored -> new TreeMap<>());
    if (flow.putIfAbsent(event.seq(), event) != null) {
      return "sequence_conflict";
    }
    inboxById.put(event.eventId().value(), event);
    return "accepted";
  }

  void supportSchema2() {
    supportsSchema2 = true;
  }

  void registerTypes() {
    consumerHasTypes = true;
  }

  /** What applying a flow comes to: how many steps, and the word on which it stops. */
  String apply(String flow) {
    int steps = 0;
    var done = applied.computeIfAbsent(flow, ignored -> new ArrayList<>());
    for (var next = next(flow, done); next.isPresent(); next = next(flow, done)) {
      if (!isDecoded(next.get()) || !follows(done, next.get())) {
        return steps + " blocked";
      }
      done.add(next.get());
      steps++;
    }
    boolean isBeyond = received(flow).keySet().stream().anyMatch(seq -> seq > done.size());
    return steps + (isBeyond ? " gap" : " idle");
  }

  /** The steps that a flow has committed. */
  List<Event> committed(String flow) {
    return committed.getOrDefault(flow, List.of());
  }

  /** Whether every committed event of a flow that may be delivered can be. */
  boolean isUndisputed(String flow) {
    return committed(flow).stream()
        .allMatch(event -> {
          var holder = received(flow).get(event.seq());
          var namesake = inboxById.get(event.eventId().value());
          return (holder == null || holder.equals(event))
              && (namesake == null || namesake.equals(event));
        });
  }

  /** Every flow of which something was received. */
  List<String> receivedFlows() {
    return List.copyOf(inbox.keySet());
  }

  /** Rows of {@code flow}: flow_id, seq, state, amount. */
  List<String> flowRows() {
    return committed.entrySet().stream()
        .map(flow ->
            "%s %d %s %d"
                .formatted(
                    flow.getKey(),
                    flow.getValue().size(),
                    state(flow.getValue()),
                    amount(flow.getValue().getFirst()).orElseThrow()))
        .toList();
  }

  /** Rows of {@code outbox}, without the mark: event_id. */
  List<String> outboxRows() {
    return committed.values().stream()
        .flatMap(List::stream)
        .map(event -> event.eventId().value())
        .toList();
  }

  /** Rows of {@code inbox}: event_id, and whether it is applied. */
  List<String> inboxRows() {
    return inbox.values().stream()
        .flatMap(flow -> flow.values().stream())
        .map(event -> event.eventId() + (isApplied(event) ? " applied" : " waiting"))
        .toList();
  }

  /** Rows of {@code projection}: flow_id, last_seq, state, held. */
  List<String> projectionRows() {
    return applied.entrySet().stream()
        .filter(flow -> !flow.getValue().isEmpty())
        .map(flow ->
            "%s %d %s %d"
                .formatted(
                    flow.getKey(),
                    flow.getValue().size(),
                    state(flow.getValue()),
                    held(flow.getValue().getLast())))
        .toList();
  }

  /** Rows of {@code effect}, each flow's in the order in which they are done. */
  List<String> effectRows() {
    return applied.values().stream()
        .flatMap(List::stream)
        .map(event ->
            "%s %d %s %d"
                .formatted(event.eventId(), event.seq(), event.kind().value(), held(event)))
        .toList();
  }

  private Optional<Event> next(String flow, List<Event> done) {
    return Optional.ofNullable(received(flow).get(done.size() + 1L));
  }

  private SequencedMap<Long, Event> received(String flow) {
    return inbox.getOrDefault(flow, new TreeMap<>());
  }

  private boolean isApplied(Event event) {
    return applied.getOrDefault(flow(event), List.of()).contains(event);
  }

  private boolean isDecoded(Event event) {
    return isTyped(event)
        ? consumerHasTypes
        : event.schema() == 1 || (event.schema() == 2 && supportsSchema2);
  }

  /** Whether an event is the next step after these. */
  private static boolean follows(List<Event> steps, Event event) {
    return after(state(steps), event).isPresent()
        && amount(event).isPresent()
        && Stream.concat(steps.stream(), Stream.of(event)).map(Model::amount).distinct().count()
            == 1;
  }

  private static String state(List<Event> steps) {
    var state = "new";
    for (var step : steps) {
      state = after(state, step).orElseThrow();
    }
    return state;
  }

  private static Optional<String> after(String state, Event event) {
    var kind = event.kind().value();
    return kind.startsWith("audit.") && List.of("new", "open").contains(state)
        ? Optional.of("open")
        : Optional.ofNullable(TRANSITIONS.get(state + " " + kind));
  }

  /** The requested event, at {@code seq} if the request has no expected_seq. */
  private static Event placed(AdvanceRequest request, long seq) {
    var event = request.event();
    return request.placement() == Placement.END
        ? new Event(
            event.eventId(), event.flowId(), seq, event.kind(), event.schema(), event.data())
        : event;
  }

  private static boolean isTyped(Event event) {
    return event.kind().value().contains(".");
  }

  private static long held(Event event) {
    return event.kind().value().equals("released") ? 0 : amount(event).orElseThrow();
  }

  private static Optional<Long> amount(Event event) {
    if (isTyped(event)) {
      return Optional.of(0L);
    }
    var member = Objects.requireNonNull(MEMBERS.get((long) event.schema()));
    return event.payload().get(member).map(value -> ((Scalar.Whole) value).value());
  }

  private static String flow(Event event) {
    return event.flowId().value();
  }
}
