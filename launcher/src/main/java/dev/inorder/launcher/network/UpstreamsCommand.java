package dev.inorder.launcher.network;

import static dev.inorder.launcher.terminal.CommandFailed.refused;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder upstreams}. */
@Command(
    header = "Show the feeds that the consumer reads.",
    description =
        "List each upstream's state, lag, last contact and error, and then its parked flows.",
    footer = {"", "Example: ./inorder upstreams orders"})
public final class UpstreamsCommand extends ClientCommand {
  @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only this upstream.")
  private Optional<String> name = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of parked flows per upstream. Default: ${DEFAULT-VALUE}.")
  private int limit;

  @Override
  public Integer call() {
    Listing.checkLimit(limit);
    var response = (ObjectNode) servers.consumer().get(Servers.UPSTREAMS);
    var upstreams = select(response.path("items"));
    response.putArray("items").addAll(upstreams);
    var lines = new ArrayList<>(new NetworkText(output.terminal()).upstreams(upstreams));
    upstreams.stream()
        .filter(each -> each.path("parked_flows").asLong() > 0)
        .forEach(each -> lines.addAll(addParked((ObjectNode) each)));
    output.print(response, () -> lines);
    return ExitCode.DONE.code();
  }

  private List<JsonNode> select(JsonNode all) {
    var selected =
        all.valueStream()
            .filter(each -> name.map(each.path("name").asText()::equals).orElse(true))
            .toList();
    if (name.isPresent() && selected.isEmpty()) {
      throw refused(
          "the consumer has no upstream %s; its upstreams are %s"
              .formatted(name.get(), all.findValuesAsText("name")));
    }
    return selected;
  }

  private List<String> addParked(ObjectNode upstream) {
    var source = upstream.path("name").asText();
    var flows = servers.consumer().list(new Query("/parked").with("source", source), limit);
    upstream.putArray("parked").addAll(flows);
    var lines = new ArrayList<>(List.of("", "Upstream " + source + ":"));
    lines.addAll(new NetworkText(output.terminal()).parked(flows, servers.optionsFor(source)));
    if (flows.size() == limit) {
      lines.add("Stopped at --limit %d.".formatted(limit));
    }
    return lines;
  }
}
