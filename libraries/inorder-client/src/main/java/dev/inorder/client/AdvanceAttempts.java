package dev.inorder.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.client.AdvanceResult.Accepted;
import dev.inorder.client.AdvanceResult.Applied;
import dev.inorder.client.AdvanceResult.Committed;
import dev.inorder.client.AdvanceResult.Discarded;
import dev.inorder.client.AdvanceResult.Refused;
import dev.inorder.client.AdvanceResult.Stale;
import dev.inorder.client.AdvanceResult.Stored;
import dev.inorder.client.AdvanceResult.Unknown;
import dev.inorder.client.ProducerClient.Attempts;
import java.net.ConnectException;
import java.util.List;
import java.util.Set;

/**
 * What the attempts to send one event have established, by the rules of docs/reference/outcomes.md.
 */
final class AdvanceAttempts implements Attempts {
  /** The producer checks these after looking for the event, so they prove that it is not stored. */
  private static final Set<String> CONCLUSIVE = Set.of("conflict", "stale", "invalid_transition");

  private final NewEvent event;
  private AdvanceResult result;
  private boolean mayBeStored;
  private boolean isFinal;

  AdvanceAttempts(NewEvent event) {
    this.event = event;
    this.result = new Unknown(event, "the timeout passed before the first attempt");
  }

  AdvanceResult result() {
    return result;
  }

  @Override
  public boolean isFinal() {
    return isFinal;
  }

  @Override
  public void failed(Throwable error) {
    mayBeStored |= !(error instanceof ConnectException);
    inconclusive(error.toString());
  }

  @Override
  public void responded(int status, String text) {
    var body = WireJson.read(text);
    var code = body.path("code").asText();
    var detail = body.path("detail").asText("the response is not from an Inorder producer");
    if (status / 100 == 2 && body.at("/event/event_id").asText().equals(event.eventId())) {
      result = stored(body);
      mayBeStored = true;
      isFinal = status != 202 || result instanceof Discarded;
      return;
    }
    mayBeStored |= status / 100 == 2 || status >= 500 || code.equals("damaged_event");
    isFinal = !Attempts.isTransient(status);
    // A rejected token, for example, says nothing about an earlier attempt. Nor does a stale seq
    // whose event is deleted.
    boolean isConclusive = CONCLUSIVE.contains(code) && !body.has("base_seq");
    if (!isFinal || (mayBeStored && !isConclusive)) {
      inconclusive("HTTP %d %s: %s".formatted(status, code, detail));
    } else if (code.equals("stale")) {
      result = new Stale(body.path("current_seq").asLong());
    } else {
      result = new Refused(status, code, detail, violations(body));
    }
  }

  private void inconclusive(String detail) {
    if (!(result instanceof Stored)) {
      result = new Unknown(event, detail);
    }
  }

  private static AdvanceResult stored(JsonNode body) {
    var eventId = body.at("/event/event_id").asText();
    long seq = body.at("/event/seq").asLong();
    if (body.path("voided").asBoolean() || body.path("acknowledged").asBoolean()) {
      return new Discarded(eventId, seq);
    }
    return switch (body.path("reached").asText()) {
      case "applied" -> new Applied(eventId, seq);
      case "accepted" -> new Accepted(eventId, seq);
      default -> new Committed(eventId, seq);
    };
  }

  private static List<Violation> violations(JsonNode body) {
    return body.path("errors")
        .valueStream()
        .map(error -> new Violation(error.path("pointer").asText(), error.path("detail").asText()))
        .toList();
  }
}
