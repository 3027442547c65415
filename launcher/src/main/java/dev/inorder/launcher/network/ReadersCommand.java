package dev.inorder.launcher.network;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.kit.service.ServiceName;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.ClientCommand.ActorOption;
import dev.inorder.launcher.client.Confirmation;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.ReaderList;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder readers}. */
@Command(
    header = "List, show or delete the readers of the producer's feed.",
    description = {
      "list         lag, oldest unread event, last contact and stalled flows",
      "[show] NAME  one reader and its stalled flows",
      "delete NAME  forget a reader, or one copy of it; needs --reason",
      "",
      "A reader is created by its first fetch, so stop it before you delete it. A deleted reader no longer"
          + " holds back retention, and its pending erasures are no longer tracked."
    },
    footer = {"", "Example: ./inorder readers payments"})
public final class ReadersCommand extends ClientCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "list, show or delete, or a reader's name. Default: list.")
  private String action = "list";

  @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The reader.")
  private Optional<String> name = Optional.empty();

  @Mixin private ActorOption actor = new ActorOption();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "With delete: reason for the audit log.")
  private Optional<String> reason = Optional.empty();

  @Option(
      names = {"-y", "--yes"},
      description =
          "With delete: give up its unread events and unfinished erasures without asking.")
  private boolean isConfirmed;

  @Override
  public Integer call() {
    require(
        reason.isPresent() == action.equals("delete"),
        reason.isPresent() ? "takes --reason only with delete" : "delete needs a --reason");
    require(
        name.isPresent() == Set.of("show", "delete").contains(action),
        "takes list, NAME, show NAME or delete NAME");
    switch (action) {
      case "list" -> list();
      case "delete" -> delete(reader(name.orElseThrow()));
      default -> show(reader(name.orElse(action).replaceFirst("~.*", "")));
    }
    return ExitCode.DONE.code();
  }

  private void list() {
    var feed = servers.feed();
    output.print(feed.response(), () -> new NetworkText(output.terminal()).readers(feed.readers()));
  }

  private void show(Query query) {
    var feed = servers.feed();
    var reader = servers.producer().get(query);
    var text = new NetworkText(output.terminal());
    var lines = new ArrayList<>(text.readers(List.of(reader)));
    lines.add(
        "Its inbox has the ID %s%s."
            .formatted(
                reader.path("consumer").asText(),
                reader.has("url") ? " and is served at " + reader.path("url").asText() : ""));
    for (var copy : reader.path("copies")) {
      lines.add(
          "Another database with that ID, at %s, last fetched at %s. It may be the original, and holds back retention and erasure. If it no longer exists:"
              .formatted(
                  copy.path("url").asText("an unknown address"),
                  copy.path("last_contact").asText()));
      lines.add(
          Hint.command(
              "readers delete", copy.path("name").asText(), " --reason TEXT" + servers.options()));
    }
    lines.addAll(text.stalled(reader));
    if (!reader.path("stalled").isEmpty()) {
      lines.addAll(
          NetworkText.remedyAt(
              reader.path("name").asText(),
              reader.at("/stalled/0/flow_id").asText(),
              feed.source()));
    }
    output.print(reader, () -> lines);
  }

  private void delete(Query query) {
    var response =
        new Confirmation(output, isConfirmed)
            .send(
                actor.request(reason.orElseThrow()),
                request -> servers.producer().delete(query, request));
    output.print(
        response,
        () ->
            List.of(
                "deleted: reader " + response.path("name").asText(),
                "It no longer holds back retention, and its pending erasures are no longer tracked.",
                "Its inbox keeps the payloads that it has."));
  }

  private static Query reader(String name) {
    require(ServiceName.isValid(name) || ServiceName.isOfCopy(name), "takes " + ServiceName.RULE);
    return ReaderList.READERS.item(name);
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw wrongUse(Hint.of("readers %s; see ./inorder readers --help").formatted(rule));
    }
  }
}
