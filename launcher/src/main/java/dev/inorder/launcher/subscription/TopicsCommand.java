package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.subscription.SubscriptionsCommand.SUBSCRIPTIONS;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder topics}. */
@Command(
    header = "Show a subscription's Kafka topics, or accept a change.",
    description = {
      "Compares each topic with the one that the subscription remembers. The events of a changed topic are held until you accept the change.",
      "See docs/operate/alerts.md#inordertopicchanged before you do."
    },
    footer = {"", "Example: ./inorder topics events --accept partitions --reason \"ticket 42\""})
public final class TopicsCommand extends ClientCommand {
  private enum Change {
    PARTITIONS,
    RECREATED,
    DELETED,
    CLUSTER
  }

  @Parameters(index = "0", paramLabel = "NAME", description = "The subscription.")
  private String name = "";

  @Option(
      names = "--accept",
      paramLabel = "CHANGE",
      description =
          "Continue after this change: partitions, recreated, deleted or cluster. Needs --reason.")
  private Optional<Change> change = Optional.empty();

  @Option(
      names = "--keep-partitions",
      description = "Leave every flow in its partition, and the added partitions unused.")
  private boolean keepsPartitions;

  @Option(
      names = "--force",
      description = "Move flows even if compaction then never removes their earlier records.")
  private boolean isForced;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Accept the change only for this topic. Default: all that have it.")
  private Optional<String> topic = Optional.empty();

  @Mixin private ActorOption actor = new ActorOption();

  @Option(names = "--reason", paramLabel = "TEXT", description = "Reason for the audit log.")
  private Optional<String> reason = Optional.empty();

  @Option(names = "--dry-run", description = "Show the result without changing anything.")
  private boolean isDryRun;

  @Override
  public Integer call() {
    if (change.isEmpty()
        && (keepsPartitions || isForced || topic.isPresent() || reason.isPresent())) {
      throw wrongUse(
          Hint.of("topics needs --accept for these options; see ./inorder topics --help"));
    }
    if (change.isPresent() && reason.isEmpty() && !isDryRun) {
      throw wrongUse(Hint.of("topics --accept needs a --reason; see ./inorder topics --help"));
    }
    change.ifPresentOrElse(this::accept, this::show);
    return ExitCode.DONE.code();
  }

  private void show() {
    var topics = servers.consumer().get(topics());
    var lines =
        new ArrayList<>(
            new Table(
                    Column.id("topic"),
                    Column.text("state").of(each -> each.path("held").asBoolean() ? "held" : "ok"),
                    Column.word("change"),
                    Column.number("partitions").at("/found/partitions"),
                    Column.number("used").at("/used_partitions"))
                .withNote(each -> each.path("detail").asText())
                .add(topics.path("items"))
                .linesOr("The subscription remembers no topic.", output.terminal()));
    topics
        .path("items")
        .valueStream()
        .filter(each -> each.path("held").asBoolean())
        .map(each -> each.path("change").asText())
        .distinct()
        .forEach(held -> lines.addAll(remedies(held)));
    output.print(topics, () -> lines);
  }

  private List<String> remedies(String held) {
    var accept = servers.consumerOptions() + " --accept " + held;
    var command = Hint.command("topics", name, accept + " --reason TEXT");
    if (held.equals("partitions")) {
      return List.of(
          "To continue at once, with every flow in its old partition:",
          Hint.command("topics", name, accept + " --keep-partitions --reason TEXT"),
          "To use all partitions of an uncompacted topic, wait until every reader has caught up, and then:",
          command);
    }
    if (held.equals("deleted")) {
      return List.of(
          "If the topic is still needed, create it, and run this command again. To forget it instead:",
          command);
    }
    return List.of(
        held.equals("cluster")
            ? "If the address is wrong, correct it. Otherwise the earlier records may be missing."
            : "The earlier records are gone.",
        "If readers need them, first resend them:",
        Hint.command(
            "subscriptions replay", name, servers.consumerOptions() + " --resend --reason TEXT"),
        "Then continue:",
        command);
  }

  private void accept(Change accepted) {
    var request =
        actor
            .request(reason.orElse("dry run"))
            .put("change", accepted.name().toLowerCase(Locale.ROOT))
            .put("keep_partitions", keepsPartitions)
            .put("force", isForced)
            .put("dry_run", isDryRun);
    topic.ifPresent(only -> request.put("topic", only));
    var response = servers.consumer().post(topics().below("/accept"), request).body();
    output.print(response, () -> accepted(response));
  }

  private List<String> accepted(JsonNode response) {
    var result = (isDryRun ? "dry run, would be " : "") + response.path("result").asText() + ": ";
    var items = response.path("items");
    return items.isEmpty()
        ? List.of(result + "subscription " + name + " remembers no topic with that change")
        : items.valueStream().map(each -> result + each.path("detail").asText()).toList();
  }

  private Query topics() {
    return SUBSCRIPTIONS.item(name).below("/topics");
  }
}
