package dev.inorder.flowtypes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.EventFields;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.StoredBody;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Events in HTTP bodies: their size limits, and how stored ones are shown. */
public final class HttpEventBodies {
  private HttpEventBodies() {}

  /**
   * Returns the body if it is short or names a typed kind.
   *
   * @param kind the name of the field that holds the kind
   */
  public static byte[] check(byte[] body, String kind) {
    if (EventFields.isOversized(body, kind)) {
      throw new RequestRejected(
          ProblemCode.PAYLOAD_TOO_LARGE.problem(
              "the body may be at most %d bytes, or %d if it is valid JSON with a typed kind like order.placed"
                  .formatted(Limits.BODY_BYTES, Limits.TYPED_BODY_BYTES)));
    }
    return body;
  }

  /** Reads the elements of a batch. Exponents can make events far larger than the request was. */
  public static <T> List<T> readBatch(
      List<Json> elements, Function<Json, T> read, ToIntFunction<T> bytes) {
    List<T> readings = new ArrayList<>();
    long total = 0;
    for (var element : elements) {
      readings.add(read.apply(element));
      total += bytes.applyAsInt(readings.getLast());
      if (total > Limits.BATCH_BYTES) {
        throw new RequestRejected(
            ProblemCode.PAYLOAD_TOO_LARGE.problem(
                "the events of a batch may have at most %d bytes in canonical form"
                    .formatted(Limits.BATCH_BYTES)));
      }
    }
    return readings;
  }

  /** An item with the member {@code event}. A damaged body is shown as a string beside it. */
  public static ObjectNode item(StoredBody row) {
    var item = JsonNodeFactory.instance.objectNode();
    if (row.isDamaged()) {
      item.set("event", ids(row));
      return item.put("damaged", true).put("stored_body", row.body());
    }
    return item.putRawValue("event", new RawValue(row.body()));
  }

  /** An object with the row's event_id, flow_id and seq. */
  public static ObjectNode ids(StoredBody row) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("event_id", row.eventId().value())
        .put("flow_id", row.flowId().value())
        .put("seq", row.seq());
  }
}
