package dev.inorder.consumer.inbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.InvalidEvent;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.Fault;
import dev.inorder.event.InboxState;
import dev.inorder.event.ReceiveWord;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Response;
import java.util.List;

/**
 * Turns the result of receiving an event into an HTTP response, or an element of a batch's
 * response.
 */
final class ReceiveResponses {
  /** A thousand events with a hundred faults each would be answered with more than they are. */
  private static final int FAULTS_TOLD_IN_BATCH = 8;

  private ReceiveResponses() {}

  /** The one place where an outcome becomes HTTP. */
  static Response single(ReceiveOutcome outcome) {
    return switch (outcome) {
      case Duplicate ignored -> Response.json(status(outcome), result(outcome));
      case Accepted ignored -> Response.json(status(outcome), result(outcome));
      case InvalidEvent(var faults) -> notAnEvent(faults).answer();
      case IdConflict(var event, var difference) -> {
        var detail = "event " + event.eventId() + " was already received " + difference.describe();
        yield problem(outcome, "Event ID conflict", detail).answer();
      }
      case SequenceConflict(var event, _, var isErased) when isErased -> {
        var detail =
            "flow %s is erased, so it takes no payload at seq %d"
                .formatted(event.flowId(), event.seq());
        yield problem(outcome, "Sequence conflict", detail).answer();
      }
      case SequenceConflict(var event, var holder, _) -> {
        var detail =
            "seq %d of flow %s is already taken by %s"
                .formatted(
                    event.seq(),
                    event.flowId(),
                    holder.equals(event.eventId())
                        ? "an event that has since been deleted"
                        : "event " + holder);
        yield problem(outcome, "Sequence conflict", detail).answer();
      }
      case InboxFull(var event) -> {
        var detail =
            "event %s was not accepted; until the backlog shrinks, only the next event of its flow is accepted"
                .formatted(event);
        yield problem(outcome, "The inbox is full", detail).answer();
      }
    };
  }

  static Response batch(List<ReceiveOutcome> outcomes) {
    var body = ConsumerJson.object();
    var results = body.putArray("results");
    outcomes.forEach(outcome -> results.add(result(outcome).put("status", status(outcome))));
    return Response.json(200, body);
  }

  private static ObjectNode result(ReceiveOutcome outcome) {
    return switch (outcome) {
      case InvalidEvent(var faults) -> {
        var told = faults.subList(0, Math.min(faults.size(), FAULTS_TOLD_IN_BATCH));
        yield word(outcome).setAll(notAnEvent(told).members());
      }
      case Duplicate(var event, var digest, var state) -> kept(outcome, event, digest, state);
      case Accepted(var event) ->
          kept(outcome, event.eventId(), event.digest(), InboxState.PENDING);
      case IdConflict(var event, var difference) ->
          word(outcome).put("event_id", event.eventId().value());
      case SequenceConflict(var event, var holder, _) ->
          word(outcome).put("event_id", event.eventId().value()).put("holder", holder.value());
      case InboxFull(var event) -> word(outcome).put("event_id", event.value());
    };
  }

  private static ObjectNode kept(
      ReceiveOutcome outcome, EventId event, Digest digest, InboxState state) {
    return word(outcome)
        .put("event_id", event.value())
        .put("digest", digest.value())
        .put("state", state.word());
  }

  private static ObjectNode word(ReceiveOutcome outcome) {
    return ConsumerJson.object().put("result", outcome.word().word());
  }

  private static Problem problem(ReceiveOutcome outcome, String title, String detail) {
    ObjectNode members = result(outcome).without("result");
    return new Problem(status(outcome), outcome.word().word(), title, detail, members);
  }

  private static int status(ReceiveOutcome outcome) {
    return switch (outcome) {
      case InvalidEvent ignored -> 400;
      case Duplicate ignored -> 200;
      case IdConflict ignored -> 409;
      case SequenceConflict ignored -> 409;
      case InboxFull ignored -> 429;
      case Accepted ignored -> 202;
    };
  }

  private static Problem notAnEvent(List<Fault> faults) {
    var invalid = JsonRequests.invalid(faults);
    var word = ReceiveWord.INVALID_EVENT.word();
    return new Problem(400, word, "Invalid event", invalid.detail(), invalid.members());
  }
}
