package dev.inorder.launcher.database;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.check.Backup;
import dev.inorder.check.Sources;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.storage.sqlite.Restore.Restored;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder restore}. */
@Command(
    header = "Restore a database from a backup.",
    description = {
      "Replace a service's databases with their backup copies. Stop the service first. The existing"
          + " files are renamed and kept.",
      "Exit code 2 if a copy is unusable or the service is running; nothing is changed then."
    },
    footer = {"", "Example: ./inorder restore producer backup/2026-12-18"})
public final class RestoreCommand implements Callable<Integer> {
  @Mixin private Databases databases = new Databases();
  @Mixin private Output output = new Output();

  @Parameters(
      index = "0",
      paramLabel = "producer|consumer|all",
      description = "The service to restore, or both.")
  private Which which = Which.PRODUCER;

  @Parameters(index = "1", paramLabel = "FOLDER", description = "The backup folder.")
  private Path folder = Path.of("");

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Only this source of the consumer. Default: all that the backup has.")
  private Optional<String> source = Optional.empty();

  /** The databases that can be put back. */
  enum Which {
    PRODUCER,
    CONSUMER,
    ALL
  }

  @Override
  public Integer call() {
    var restored = restore(new Backup(folder));
    var kept = kept(restored);
    var json = json(restored.getFirst());
    restored.stream().skip(1).forEach(each -> json.withArrayProperty("sources").add(json(each)));
    kept.forEach(file -> json.withArrayProperty("kept").add(file.toString()));
    output.print(json, () -> lines(restored, kept));
    return ExitCode.DONE.code();
  }

  private List<Restored> restore(Backup backup) {
    if (which != Which.CONSUMER && source.isPresent()) {
      throw wrongUse(
          "restore %s takes no --source".formatted(which.name().toLowerCase(Locale.ROOT)));
    }
    return switch (which) {
      case PRODUCER -> List.of(backup.restoreProducer(databases.file(Service.PRODUCER)));
      case CONSUMER ->
          source
              .map(SourceOption::key)
              .map(key -> List.of(backup.restoreSource(databases.file(Service.CONSUMER), key)))
              .orElseGet(() -> backup.restoreConsumer(databases.file(Service.CONSUMER)));
      case ALL ->
          backup.restoreAll(databases.file(Service.PRODUCER), databases.file(Service.CONSUMER));
    };
  }

  /** The databases of the sources that the backup lacks. */
  private List<Path> kept(List<Restored> restored) {
    if (which == Which.PRODUCER || source.isPresent()) {
      return List.of();
    }
    var first = databases.file(Service.CONSUMER);
    return Sources.beside(first).stream()
        .map(id -> Sources.file(first, id))
        .filter(file -> restored.stream().noneMatch(each -> each.database().equals(file)))
        .toList();
  }

  private static ObjectNode json(Restored restored) {
    var json = ExactJson.MAPPER.createObjectNode().put("restored", restored.database().toString());
    restored.before().ifPresent(before -> json.put("before", before.toString()));
    return json;
  }

  private List<String> lines(List<Restored> restored, List<Path> kept) {
    List<String> lines = new ArrayList<>();
    for (var each : restored) {
      lines.add("Restored %s from %s.".formatted(each.database(), folder));
      each.before()
          .ifPresent(
              before -> lines.add("The previous database was renamed to %s.".formatted(before)));
    }
    kept.forEach(file -> lines.add("%s is not in the backup and stays as it is.".formatted(file)));
    var service =
        databases.nodeFile().isPresent()
            ? "node"
            : which == Which.ALL ? "services" : which.name().toLowerCase(Locale.ROOT);
    lines.add(
        "Start the %s. ".formatted(service)
            + switch (which) {
              case PRODUCER ->
                  Hint.of("It rejects new events until you run ./inorder resume")
                      + databases.nodeOption();
              case CONSUMER -> "Missing events are redelivered automatically.";
              case ALL ->
                  Hint.of("The producer rejects new events until you run ./inorder resume")
                      + databases.nodeOption();
            });

    return lines;
  }
}
