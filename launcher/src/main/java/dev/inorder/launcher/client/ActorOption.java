package dev.inorder.launcher.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.ExactJson;
import picocli.CommandLine.Option;

/** {@code --actor}, for the commands that the audit log records. */
public final class ActorOption {
  @Option(
      names = "--actor",
      paramLabel = "NAME",
      defaultValue = "${sys:user.name}",
      description = "Operator name for the audit log. Default: ${DEFAULT-VALUE}.")
  private String actor = "";

  /** The body of an audited request. */
  public ObjectNode request(String reason) {
    return ExactJson.MAPPER.createObjectNode().put("actor", actor).put("reason", reason);
  }
}
