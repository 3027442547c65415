package dev.inorder.producer.append;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.event.Ledger;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.AdvanceOutcome.BacklogFull;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Conflict;
import dev.inorder.producer.model.AdvanceOutcome.Existing;
import dev.inorder.producer.model.AdvanceOutcome.InvalidTransition;
import dev.inorder.producer.model.AdvanceOutcome.Refusal;
import dev.inorder.producer.model.AdvanceOutcome.Restored;
import dev.inorder.producer.model.AdvanceOutcome.Stale;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.producer.model.Flow;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Turns the result of an advance into an HTTP response, or an element of a batch's response. */
final class AdvanceResponses {
  /** A thousand advances with a hundred faults each would be answered with more than they are. */
  private static final int FAULTS_TOLD_OF_ONE_OF_MANY = 8;

  private AdvanceResponses() {}

  /** How far a step has come, and how far it was waited for. */
  record Reached(Ledger ledger, Ledger awaited, ObjectNode exception) {
    boolean isEnough() {
      return ledger.compareTo(awaited) >= 0;
    }
  }

  /**
   * An advance by itself.
   *
   * @param reached how far its step has come, where that was waited for
   */
  static Response single(Advance request, AdvanceOutcome outcome, Optional<Reached> reached) {
    return switch (outcome) {
      case Stale stale -> HttpSeqTag.on(problem(request, stale).answer(), stale.currentSeq());
      case Refusal refusal -> problem(request, refusal).answer();
      case Existing(var event, var flow) ->
          HttpSeqTag.on(done(200, body(outcome, event, flow), reached), flow.seq());
      case Committed(var event, var flow, var trace) ->
          HttpSeqTag.on(done(201, body(outcome, event, flow), reached), flow.seq())
              .with("Location", "/outbox/" + event.eventId().encoded());
    };
  }

  /** One of many: what it would be answered by itself, and the status of that. */
  static ObjectNode oneOfMany(Advance request, AdvanceOutcome outcome) {
    return switch (outcome) {
      case Refusal refusal -> problem(request, refusal).document();
      case Existing(var event, var flow) -> body(outcome, event, flow).put("status", 200);
      case Committed(var event, var flow, var trace) ->
          body(outcome, event, flow).put("status", 201);
    };
  }

  /** One of many that is no advance. */
  static ObjectNode oneOfMany(List<Fault> faults) {
    int told = Math.min(faults.size(), FAULTS_TOLD_OF_ONE_OF_MANY);
    return JsonRequests.invalid(faults.subList(0, told)).document();
  }

  /** The body of an advance that is committed, now or before. */
  private static ObjectNode body(AdvanceOutcome outcome, Event event, Flow flow) {
    var body = ProducerJson.object().put("result", outcome.word().word());
    body.putRawValue("event", new RawValue(event.body()));
    return body.set("flow", ProducerJson.flow(flow));
  }

  private static Response done(int status, ObjectNode body, Optional<Reached> reached) {
    reached.ifPresent(far -> body.put("reached", far.ledger().word()).setAll(far.exception()));
    boolean isEnough = reached.map(Reached::isEnough).orElse(true);
    return Response.json(isEnough ? status : 202, body);
  }

  private static Problem problem(Advance request, Refusal refusal) {
    var word = refusal.word().word();
    return switch (refusal) {
      case Conflict(var event, var difference) -> {
        var detail =
            "event %s was already committed %s; nothing was written"
                .formatted(event, difference.describe());
        var members =
            ProducerJson.object()
                .put("stored_flow_id", difference.flowId().value())
                .put("stored_seq", difference.seq());
        difference.member().ifPresent(pointer -> members.put("differs", pointer));
        yield new Problem(409, word, "Event ID conflict", detail, members);
      }
      case AdvanceOutcome.Damaged(var event) ->
          new Problem(
              409,
              word,
              "The committed event is damaged",
              "%s is committed, but its stored body is damaged and cannot be compared; restore it with ./inorder repair"
                  .formatted(event));
      case Restored ignored -> ProducerJson.restored();
      case BacklogFull ignored -> {
        var detail =
            "too many events are waiting to be accepted (PRODUCER_BACKLOG_LIMIT); nothing was written";
        yield new Problem(429, word, "The backlog is full", detail);
      }
      case Stale(long current, long base) when base > 0 ->
          new Problem(
              412,
              word,
              "Stale expected_seq",
              "flow %s is at seq %d, and its events up to seq %d were deleted, so this request cannot be compared with the committed one; nothing was written"
                  .formatted(request.event().flowId(), current, base),
              ProducerJson.object().put("current_seq", current).put("base_seq", base));
      case Stale(long current, var baseSeq) -> {
        var members = ProducerJson.object().put("current_seq", current);
        var detail =
            "expected_seq is %d, but flow %s is at seq %d; nothing was written"
                .formatted(request.event().seq() - 1, request.event().flowId(), current);
        yield new Problem(412, word, "Stale expected_seq", detail, members);
      }
      case AdvanceOutcome.Invalid(var faults) -> JsonRequests.invalid(faults);
      case InvalidTransition illegal -> {
        var members = ProducerJson.object().put("from", illegal.flow().standing().state());
        if (illegal.kind().type().isPresent()) {
          illegal.legal().stream().map(Kind::value).forEach(members.putArray("legal")::add);
        }
        yield new Problem(
            422, word, "Invalid transition", why(illegal) + "; nothing was written", members);
      }
    };
  }

  private static String why(InvalidTransition illegal) {
    var flow = illegal.flow();
    var type = illegal.kind().type();
    var from = flow.standing().state();
    if (!flow.type().equals(type)) {
      return "flow %s has %s and cannot take %s; give each type its own ids, like %s:42"
          .formatted(
              flow.id(), BuiltInFlow.describe(flow.type()), illegal.kind(), type.orElse("order"));
    }
    if (illegal.legal().isEmpty()) {
      return "flow %s is in the final state %s".formatted(flow.id(), from);
    }
    var legal = illegal.legal().stream().map(Kind::value).collect(joining(", "));
    return BuiltInFlow.whyIllegal(illegal.kind(), from, legal);
  }

  /**
   * Adds an example body to the error for an advance whose body is missing, empty or not sent as
   * JSON. The example is a member of its own, because inside {@code detail} its quotes would be
   * escaped and it could not be pasted.
   */
  record ExampleJson(Supplier<ObjectNode> example) {
    private static final int MAX_EMPTY_BYTES = 1024;
    private static final Pattern EMPTY = Pattern.compile("\\s*+(\\{\\s*+}\\s*+)?");

    /** The example omits the fields that the request already gives in its headers or query. */
    static ExampleJson forSingle(HttpAdvanceFields beside, InstantSource clock) {
      return new ExampleJson(() -> {
        var advance = firstAdvance(newId(clock));
        beside.eventId().ifPresent(ignored -> advance.remove("event_id"));
        beside.expectedSeq().ifPresent(ignored -> advance.remove("expected_seq"));
        return advance;
      });
    }

    static ExampleJson forBatch(InstantSource clock) {
      return new ExampleJson(() -> {
        var id = newId(clock);
        var batch = ProducerJson.object();
        var advance = batch.putArray("advances").addObject().put("flow_id", "example-" + id);
        advance.setAll(firstAdvance(id));
        return batch;
      });
    }

    /**
     * Reads and parses the request's JSON body.
     *
     * @throws RequestRejected if the body cannot be read or {@code parse} rejects it
     */
    <T> T read(Request request, int limit, Function<byte[], T> parse) {
      byte[] body = json(request, limit);
      try {
        return parse.apply(body);
      } catch (RequestRejected e) {
        boolean isEmpty =
            body.length <= MAX_EMPTY_BYTES && EMPTY.matcher(new String(body, UTF_8)).matches();
        throw isEmpty ? withExample(e.problem()) : e;
      }
    }

    /** A request without a body usually has no Content-Type either, and is rejected for that. */
    private byte[] json(Request request, int limit) {
      try {
        return request.json(limit);
      } catch (RequestRejected e) {
        boolean isNotJson = e.problem().status() == ProblemCode.UNSUPPORTED_MEDIA_TYPE.status();
        throw isNotJson ? withExample(e.problem()) : e;
      }
    }

    private RequestRejected withExample(Problem problem) {
      var members = ProducerJson.object();
      members.set("example", example.get());
      members.setAll(problem.members());
      var detail = problem.detail() + "; see example for a body that starts a new built-in flow";
      return new RequestRejected(
          new Problem(problem.status(), problem.code(), problem.title(), detail, members));
    }

    private static ObjectNode firstAdvance(String eventId) {
      var advance = ProducerJson.object().put("event_id", eventId).put("expected_seq", 0);
      advance.put("kind", BuiltInFlow.FIRST_KIND.value());
      advance.putObject("payload").put(BuiltInFlow.AMOUNT, 3);
      return advance;
    }

    /** Event IDs are unique across flows, so an example with a fixed one would work only once. */
    private static String newId(InstantSource clock) {
      return EventId.timeOrdered(clock.instant()).value();
    }
  }
}
