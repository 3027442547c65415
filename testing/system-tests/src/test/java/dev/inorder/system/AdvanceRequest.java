package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.event.Event;
import dev.inorder.launcher.client.Client;
import dev.inorder.producer.model.Advance.Placement;
import java.io.UncheckedIOException;

/**
 * A client's request to commit an event.
 *
 * @param placement {@code END} leaves out {@code expected_seq}
 */
public record AdvanceRequest(Event event, Placement placement) {
  private static final ObjectMapper JSON = new ObjectMapper();

  public String path() {
    return "/flows/" + event.flowId().encoded() + "/advance";
  }

  public String body() {
    return json().toString();
  }

  public String batchItem() {
    return json().put("flow_id", event.flowId().value()).toString();
  }

  /** Requires a response that echoes the event, and returns what the checker must find stored. */
  public Answered confirmedBy(Client.Reply reply) {
    try {
      assertThat(reply.body().path("event")).isEqualTo(JSON.readTree(event.body()));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
    return new Answered.Committed(event.eventId(), event.digest());
  }

  private ObjectNode json() {
    var json =
        JSON.createObjectNode()
            .put("event_id", event.eventId().value())
            .put("kind", event.kind().value())
            .put("schema", event.schema())
            .putRawValue("payload", new RawValue(event.data().text()));
    return placement == Placement.END ? json : json.put("expected_seq", event.seq() - 1);
  }
}
