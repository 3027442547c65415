package dev.inorder.launcher.flow;

import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.SourceOption;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder inbox}. */
public @Command(
    header = "Show accepted events, and whether they are applied.",
    description = "List the consumer's accepted events in arrival order, or show one in detail.",
    footer = {"", "Example: ./inorder inbox --state blocked"}) final class InboxCommand
    extends ClientCommand {
  @Mixin private Listing listing = new Listing();
  @Mixin private SourceOption source = new SourceOption();

  @Option(names = "--flow-id", paramLabel = "ID", description = "Only events of this flow.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only events that are pending, blocked or applied.")
  private Optional<String> state = Optional.empty();

  @Override
  public Integer call() {
    var list = new Query("/inbox").with("flow_id", flow).with("state", state);
    var selected = listing.select(list);
    var key = source.toList(servers, output);
    var consumer = servers.consumer();
    int exitCode =
        listing.show(consumer, selected.with("source", key), output, EventTable.of("state", ""));
    flow.map(id -> Query.of("/projection/", id).with("source", key))
        .filter(ignored -> !output.isJson())
        .flatMap(consumer::find)
        .ifPresent(found -> output.print(DeletionText.base(found, "consumer")));
    return exitCode;
  }
}
