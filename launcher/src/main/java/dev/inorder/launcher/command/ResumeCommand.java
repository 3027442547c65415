package dev.inorder.launcher.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder resume}. */
@Command(
    name = "resume",
    header = "Have a producer go on that was restored.",
    description = {
      "A producer that was restored to an older state commits nothing new, since the consumer may"
          + " have other steps under the same numbers. This commits again what the consumer has,"
          + " with the flow types of those events, and then lets the producer go on.",
      "Exit code 1 if the consumer has steps that cannot be committed again; then the producer"
          + " does not go on."
    },
    footer = {"", "Example: ./inorder resume --reason \"the disk died\""})
final class ResumeCommand implements Callable<Integer> {
  @Mixin private Servers servers = new Servers();
  @Mixin private Output output = new Output();

  @Option(
      names = "--as-it-is",
      description =
          "Go on without asking the consumer. Where it has more steps of a flow, the next one is"
              + " refused there, and the flow set aside.")
  private boolean isAsItIs;

  @Option(
      names = "--actor",
      paramLabel = "NAME",
      defaultValue = "${sys:user.name}",
      description = "Who does it, to be kept; ${DEFAULT-VALUE} if not given.")
  private String actor = "";

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      defaultValue = "restored from a backup",
      description = "Why, to be kept; \"${DEFAULT-VALUE}\" if not given.")
  private String reason = "";

  @Override
  public Integer call() {
    var epoch = servers.producer().get(new Query("/epoch"));
    if (!epoch.has("restored")) {
      output.print(epoch, () -> List.of("The producer was not restored, and goes on anyway."));
      return ExitCode.DONE.code();
    }
    var replay = new InboxReplay(servers, output);
    long recovered = isAsItIs ? 0 : replay.run(epoch.path("source").asText());
    var signature = ExactJson.MAPPER.createObjectNode().put("actor", actor).put("reason", reason);
    var next = (ObjectNode) servers.producer().post(new Query("/epoch"), signature).body();
    output.print(next.put("recovered", recovered), () -> lines(recovered, next));
    return ExitCode.DONE.code();
  }

  private List<String> lines(long recovered, JsonNode next) {
    List<String> lines = new ArrayList<>();
    if (!isAsItIs) {
      lines.add("%d steps that the consumer had are committed again.".formatted(recovered));
    }
    lines.add("The producer goes on, in epoch %d.".formatted(next.path("epoch").asLong()));
    return lines;
  }
}
