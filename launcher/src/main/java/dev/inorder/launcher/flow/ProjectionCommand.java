package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Text;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder projection}. */
public @Command(
    header = "Show the applied state of flows at the consumer.",
    description =
        "List the consumer's projections and what each is waiting for, or show one in detail.",
    footer = {"", "Example: ./inorder projection --progress gap"}) final class ProjectionCommand
    extends ClientCommand {
  private static final int DATA_COLUMNS = 40;

  @Mixin private Listing listing = new Listing();
  @Mixin private SourceOption source = new SourceOption();

  @Option(
      names = "--progress",
      paramLabel = "PROGRESS",
      description = "Only flows with this progress: idle, ready, gap or blocked.")
  private Optional<String> progress = Optional.empty();

  @Option(names = "--state", paramLabel = "STATE", description = "Only flows in this state.")
  private Optional<String> state = Optional.empty();

  @Option(names = "--type", paramLabel = "TYPE", description = "Only flows of this type.")
  private Optional<String> type = Optional.empty();

  @Override
  public Integer call() {
    var list =
        new Query("/projection").with("progress", progress).with("state", state).with("type", type);
    var query = listing.select(list).with("source", source.toList(servers, output));
    return listing.show(servers.consumer(), query, output, table());
  }

  static Table table() {
    var now = Instant.now();
    return new Table(
            Column.id("flow").at("/flow_id"),
            Column.optional("type"),
            Column.text("state").of(DeletionText::state),
            Column.number("applied").at("/last_seq"),
            Column.optional("deleted")
                .of(flow -> flow.has("base") ? "up to " + DeletionText.baseSeq(flow) : ""),
            Column.number("held").of(flow -> flow.has("type") ? "" : flow.path("held").asText()),
            Column.word("progress"),
            Column.text("for").of(flow -> Text.ago(flow.path("since").asText(), now)),
            Column.text("reason").of(ProjectionCommand::why),
            Column.optional("data").of(ProjectionCommand::data))
        .withNote(flow -> flow.at("/blocked/detail").asText());
  }

  private static String data(JsonNode projection) {
    var text =
        projection.has("data")
            ? Output.printable(projection.path("data"))
            : projection.path("data_error").asText();
    return Text.shortened(text, DATA_COLUMNS);
  }

  private static String why(JsonNode projection) {
    if (DeletionText.isErasing(projection)
        && projection.path("progress").asText().equals("ready")) {
      return "erasure pending";
    }
    var waitingFor = projection.path("waiting_for").asText();
    return waitingFor.isEmpty()
        ? projection.path("blocked").path("reason").asText()
        : "waiting for seq " + waitingFor;
  }
}
