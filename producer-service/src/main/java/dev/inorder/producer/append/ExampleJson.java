package dev.inorder.producer.append;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.EventId;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.model.BuiltInFlow;
import java.time.InstantSource;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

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
   * @throws Refused if the body cannot be read or {@code parse} rejects it
   */
  <T> T read(Request request, int limit, Function<byte[], T> parse) {
    byte[] body = json(request, limit);
    try {
      return parse.apply(body);
    } catch (Refused e) {
      boolean isEmpty =
          body.length <= MAX_EMPTY_BYTES && EMPTY.matcher(new String(body, UTF_8)).matches();
      throw isEmpty ? withExample(e.problem()) : e;
    }
  }

  /** A request without a body usually has no Content-Type either, and is rejected for that. */
  private byte[] json(Request request, int limit) {
    try {
      return request.json(limit);
    } catch (Refused e) {
      boolean isNotJson = e.problem().status() == ProblemCode.UNSUPPORTED_MEDIA_TYPE.status();
      throw isNotJson ? withExample(e.problem()) : e;
    }
  }

  private Refused withExample(Problem problem) {
    var members = ProducerJson.object();
    members.set("example", example.get());
    members.setAll(problem.members());
    var detail = problem.detail() + "; see example for a body that starts a new built-in flow";
    return new Refused(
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
