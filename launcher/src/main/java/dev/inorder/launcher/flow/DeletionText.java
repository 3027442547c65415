package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.util.List;

/** Describes a flow's base and its erasure for people. */
public final class DeletionText {

  private DeletionText() {}

  /** The seq up to which the events of a flow or a projection are deleted, or 0. */
  static long baseSeq(JsonNode flow) {
    return flow.at("/base/seq").asLong();
  }

  static boolean isErasing(JsonNode flow) {
    return flow.path("erasure").asText().equals("erasing");
  }

  /** Its state, unless its erasure says more. */
  static String state(JsonNode flow) {
    return flow.path("erasure").asText(flow.path("state").asText());
  }

  /** Which events of a flow or a projection a service has deleted, if any. */
  static List<String> base(JsonNode flow, String service) {
    long seq = baseSeq(flow);
    if (seq == 0) {
      return List.of();
    }
    return List.of(
        flow.has("erasure")
            ? "Events up to seq %d are deleted at the %s.".formatted(seq, service)
            : "Events up to seq %d are deleted at the %s; they left the state %s."
                .formatted(seq, service, flow.at("/base/state").asText()));
  }

  /** What an erasure waits for, a sentence each. */
  public static List<String> holds(JsonNode holds, Terminal terminal) {
    return holds
        .valueStream()
        .flatMap(hold -> Text.wrapped(hold(hold), terminal.columns(), "  ").stream())
        .toList();
  }

  private static String hold(JsonNode hold) {
    var name = hold.path("name").asText();
    return switch (hold.path("by").asText()) {
      case "relay" -> "the relay's consumer, until it has handled and deleted the flow's events";
      case "reader" ->
          "reader %s, until it has handled and deleted the flow's events".formatted(name);
      case "producer" -> "the producer, until it has deleted its own copies";
      default -> (hold.path("by").asText() + " " + name).strip();
    };
  }
}
