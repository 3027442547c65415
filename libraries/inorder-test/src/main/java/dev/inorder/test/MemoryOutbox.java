package dev.inorder.test;

import dev.inorder.client.Erasure;
import dev.inorder.client.FlowState;
import dev.inorder.client.NewEvent;
import dev.inorder.event.Data;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.EventReader.Reading;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.Limits;
import dev.inorder.event.Standing;
import dev.inorder.spring.internal.OutboxDouble;
import dev.inorder.test.EventLog.StoredEvent;
import dev.inorder.types.FlowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Does what the producer's SQL functions do, with their SQLSTATEs and in the same order. The real
 * client calls it, and has checked the payload.
 */
final class MemoryOutbox implements OutboxDouble {
  private static final String ERASED = FlowType.ERASED.state();

  private final EventLog log = new EventLog();
  private final KnownTypes types;
  private final String source;

  MemoryOutbox(KnownTypes types, String source) {
    this.types = types;
    this.source = source;
  }

  EventLog log() {
    return log;
  }

  /** The name under which the application's events arrive. */
  String source() {
    return source;
  }

  @Override
  public Connection connection() {
    return FunctionCalls.connection(this);
  }

  @Override
  public void preventCommit() {
    log.preventCommit();
  }

  /** Returns the seq, or the definition if the payload was not validated against it. */
  String appendValidated(NewEvent request, @Nullable String digest) throws SQLException {
    var expected = request.expectedSeq();
    if (expected != null && (expected < 0 || expected >= Limits.LARGEST_INTEGER)) {
      throw refusal(
          400, "expected_seq is %d, but must be from 0 to 9007199254740990".formatted(expected));
    }
    if (request.schema() < 1 || request.schema() > Limits.LARGEST_SCHEMA) {
      throw refusal(400, "schema is %d, but must be from 1 to 65535".formatted(request.schema()));
    }
    var name = new Kind(request.kind()).type().orElseThrow();
    var type = types.own().get(name);
    if (type == null) {
      throw refusal(
          400,
          "kind names the unknown flow type %s; add its file to %s, which has %s"
              .formatted(name, types.location(), types.own().keySet()));
    }
    return type.digest().equals(digest) ? Long.toString(append(type, request)) : type.json();
  }

  private long append(FlowType type, NewEvent request) throws SQLException {
    synchronized (log) {
      if (withId(request.eventId()).isEmpty()) {
        log.awaitLock(request.flowId(), request.eventId());
      }
      var recorded = withId(request.eventId());
      if (recorded.isPresent()) {
        return repeat(request, recorded.get().event());
      }
      var next = next(type, request, false);
      log.add(next);
      return next.event().seq();
    }
  }

  private static long repeat(NewEvent request, Event recorded) throws SQLException {
    if (recorded.flowId().value().equals(request.flowId())
        && recorded.kind().value().equals(request.kind())
        && recorded.schema() == request.schema()
        && recorded.data().text().equals(request.payload())
        && (request.expectedSeq() == null || request.expectedSeq() + 1 == recorded.seq())) {
      return recorded.seq();
    }
    var expected = Optional.ofNullable(request.expectedSeq());
    var requested = event(request, recorded.eventId(), expected.orElse(0L) + 1);
    var difference = Difference.of(recorded, requested, expected.map(seq -> "expected_seq"));
    throw refusal(
        409,
        "event %s was already committed %s".formatted(request.eventId(), difference.describe()));
  }

  private StoredEvent next(FlowType type, NewEvent request, boolean isTimeout) throws SQLException {
    var last = last(request.flowId());
    long seq = last.map(stored -> stored.event().seq()).orElse(0L);
    if (request.expectedSeq() != null && request.expectedSeq() != seq) {
      throw refusal(
          412,
          "expected_seq is %d, but flow %s is at seq %d"
              .formatted(request.expectedSeq(), request.flowId(), seq));
    }
    var flowType = last.map(StoredEvent::type).orElse(type);
    if (!flowType.name().equals(type.name())) {
      throw refusal(
          422,
          "flow %s has type %s and cannot take %s; give each type its own ids, like %s:42"
              .formatted(request.flowId(), flowType.name(), request.kind(), type.name()));
    }
    var from = last.map(StoredEvent::state).orElse(type.shape().start().state());
    var to = step(type, from, request);
    boolean hadTimedOut = last.filter(StoredEvent::hasTimedOut).isPresent();
    return stored(type, request, seq + 1, to, to.equals(from) && (isTimeout || hadTimedOut));
  }

  private static String step(FlowType type, String from, NewEvent request) throws SQLException {
    var to = type.shape().step(new Standing(from, 0), new Kind(request.kind()), 0);
    if (to.isPresent() && !from.equals(ERASED)) {
      return to.get().state();
    }
    var legal = String.join(", ", legal(type, from));
    throw refusal(
        422,
        legal.isEmpty()
            ? "flow %s is in the final state %s".formatted(request.flowId(), from)
            : "%s is not legal in state %s; the legal events are %s"
                .formatted(request.kind(), from, legal));
  }

  private static List<String> legal(FlowType type, String state) {
    return type.shape().stepsFrom(state).stream().map(Kind::value).sorted().toList();
  }

  FlowState readFlow(String flowId, String name) throws SQLException {
    var type = types.own().get(name);
    if (type == null) {
      throw refusal(400, "the flow type \"%s\" is not registered".formatted(name));
    }
    var last = last(flowId);
    if (!last.map(StoredEvent::type).orElse(type).name().equals(name)) {
      throw refusal(422, "flow %s does not have the type %s".formatted(flowId, name));
    }
    var state = last.map(StoredEvent::state).orElse(type.shape().start().state());
    var legal = legal(type, state);
    boolean isFree = legal.isEmpty() && !type.shape().isFinal(state) && !state.equals(ERASED);
    return new FlowState(
        last.map(stored -> stored.event().seq()).orElse(0L), state, isFree ? null : legal);
  }

  List<Event> readEvents(String flowId, long afterSeq) {
    return log.visible().stream()
        .filter(stored -> stored.flowId().equals(flowId) && stored.event().seq() > afterSeq)
        .map(StoredEvent::event)
        .toList();
  }

  private static StoredEvent stored(
      FlowType type, NewEvent request, long seq, String state, boolean hasTimedOut)
      throws SQLException {
    var now = Instant.now();
    var id = request.eventId() == null ? EventId.timeOrdered(now) : new EventId(request.eventId());
    return new StoredEvent(
        event(request, id, seq), type, state, hasTimedOut, request.traceparent(), now);
  }

  private static Event event(NewEvent request, EventId id, long seq) throws SQLException {
    var reading =
        Event.of(
            id,
            new FlowId(request.flowId()),
            seq,
            new Kind(request.kind()),
            request.schema(),
            Data.of(request.payload()));
    if (reading instanceof Reading.Read read) {
      return read.event();
    }
    throw refusal(
        400,
        "the event may have at most %d bytes in canonical form"
            .formatted(Limits.TYPED_EVENT_BYTES));
  }

  /** Appends the event of the timeout that is running in a flow's state, as the producer would. */
  void fireTimeout(String flowId) throws SQLException {
    synchronized (log) {
      log.awaitLock(flowId, null);
      var last =
          last(flowId)
              .orElseThrow(() -> new IllegalStateException("Flow " + flowId + " has no events"));
      var timeout = last.type().timeouts().get(last.state());
      if (timeout == null || last.hasTimedOut()) {
        throw new IllegalStateException(
            "Flow %s is in the state %s, %s"
                .formatted(
                    flowId,
                    last.state(),
                    timeout == null ? "which has no timeout" : "whose timeout has already fired"));
      }
      var request =
          NewEvent.of(flowId, timeout.kind().value(), "{}")
              .withSchema(timeout.schema())
              .withEventId("timeout-" + EventId.timeOrdered(Instant.now()));
      log.add(next(last.type(), request, true));
    }
  }

  long erase(Erasure erasure) throws SQLException {
    if (!fits(erasure.actor(), 128) || !fits(erasure.reason(), 1_000)) {
      throw refusal(400, "actor must be NULL or 1 to 128 characters, and reason NULL or 1 to 1000");
    }
    var flowId = erasure.flowId();
    synchronized (log) {
      if (!erasure.dryRun() && last(flowId).isPresent()) {
        log.awaitLock(flowId, null);
      }
      var last =
          last(flowId)
              .orElseThrow(() -> refusal(404, "flow %s has no committed events".formatted(flowId)));
      if (last.event().kind().isErasure()) {
        return last.event().seq();
      }
      long seq = last.event().seq() + 1;
      if (!erasure.dryRun()) {
        var request = NewEvent.of(flowId, Kind.erasure(last.type().name()).value(), "{}");
        log.add(stored(last.type(), request, seq, ERASED, false));
      }
      return seq;
    }
  }

  private static boolean fits(String text, int characters) {
    return !text.replace(" ", "").isEmpty() && text.codePoints().count() <= characters;
  }

  private Optional<StoredEvent> last(String flowId) {
    return log.latest(stored -> stored.flowId().equals(flowId));
  }

  private Optional<StoredEvent> withId(@Nullable String eventId) {
    return eventId == null
        ? Optional.empty()
        : log.latest(stored -> stored.eventId().equals(eventId));
  }

  private static SQLException refusal(int status, String message) {
    return new SQLException(message, "IN" + status);
  }
}
