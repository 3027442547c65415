package dev.inorder.launcher.flow;

import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Listing;
import dev.inorder.launcher.client.Query;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder outbox}. */
public @Command(
    header = "Show committed events, and whether the consumer has accepted them.",
    description = "List committed events in commit order, or show one in detail.",
    footer = {"", "Example: ./inorder outbox --accepted false"}) final class OutboxCommand
    extends ClientCommand {
  @Mixin private Listing listing = new Listing();

  @Option(names = "--flow-id", paramLabel = "ID", description = "Only events of this flow.")
  private Optional<String> flow = Optional.empty();

  @Option(
      names = "--accepted",
      paramLabel = "BOOLEAN",
      description = "Only accepted (true) or unaccepted (false) events.")
  private Optional<String> accepted = Optional.empty();

  @Option(
      names = "--delivery",
      paramLabel = "STATE",
      description = "Only events in this delivery state: quarantined (permanently rejected).")
  private Optional<String> delivery = Optional.empty();

  @Override
  public Integer call() {
    var list =
        new Query("/outbox")
            .with("flow_id", flow)
            .with("accepted", accepted)
            .with("delivery", delivery);
    // The delivery state is that of the relay's consumer.
    var table =
        output.isJson() || servers.feed().hasRelay()
            ? EventTable.of("delivery", "/delivery")
            : EventTable.committed();
    int exitCode = listing.show(servers.producer(), listing.select(list), output, table);
    flow.filter(ignored -> !output.isJson())
        .flatMap(id -> servers.producer().find(Query.of("/flows/", id)))
        .ifPresent(found -> output.print(DeletionText.base(found, "producer")));
    return exitCode;
  }
}
