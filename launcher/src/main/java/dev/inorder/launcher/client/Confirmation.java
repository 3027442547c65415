package dev.inorder.launcher.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Question;
import java.util.List;
import java.util.function.Function;

/**
 * Passes the operator's yes on to a service that refuses to repeat or drop events without it.
 *
 * @param isGiven whether the operator has already said yes; otherwise a terminal is asked
 */
public record Confirmation(Output output, boolean isGiven) {
  public JsonNode send(ObjectNode request, Function<ObjectNode, JsonNode> action) {
    try {
      return action.apply(request);
    } catch (CommandFailed e) {
      var refusal =
          e.problem()
              .filter(problem -> problem.path("code").asText().equals("confirmation_required"))
              .filter(ignored -> isGiven || Question.canAsk())
              .orElseThrow(() -> e);
      var consequence = refusal.path("detail").asText().replaceFirst("; to confirm.*", ".");
      if (!isGiven && !Question.confirm(output, List.of("Note that " + consequence), "Go on?")) {
        throw CommandFailed.refused("nothing was changed");
      }
      return action.apply(request.deepCopy().put("force", true));
    }
  }
}
