package dev.inorder.launcher.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Output;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that asks the running services, and prints what they answer. */
public abstract class ClientCommand implements Callable<Integer> {
  @Mixin protected Servers servers = new Servers();
  @Mixin protected Output output = new Output();

  /** {@code --actor}, for the commands that the audit log records. */
  public static final class ActorOption {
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
}
