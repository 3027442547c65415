package dev.inorder.launcher.command;

import dev.inorder.check.Backup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ./inorder restore}. */
@Command(
    name = "restore",
    header = "Restore a database from a backup.",
    description = {
      "Replace one database with its backup copy. Stop the service first. The existing files are"
          + " renamed and kept.",
      "Exit code 2 if the copy is unusable or the service is running; nothing is changed then."
    },
    footer = {"", "Example: ./inorder restore producer backup/2026-12-18"})
final class RestoreCommand implements Callable<Integer> {
  @Mixin private Databases databases = new Databases();
  @Mixin private Output output = new Output();

  @Parameters(
      index = "0",
      paramLabel = "producer|consumer",
      description = "The database to restore.")
  private Which which = Which.PRODUCER;

  @Parameters(index = "1", paramLabel = "FOLDER", description = "The backup folder.")
  private Path folder = Path.of("");

  /** The databases that can be put back. */
  enum Which {
    PRODUCER,
    CONSUMER
  }

  @Override
  public Integer call() {
    var backup = new Backup(folder);
    var aside =
        switch (which) {
          case PRODUCER -> backup.restoreProducer(databases.producerFile());
          case CONSUMER -> backup.restoreConsumer(databases.consumerFile());
        };
    var json = ExactJson.MAPPER.createObjectNode().put("restored", place().toString());
    aside.ifPresent(before -> json.put("before", before.toString()));
    output.print(json, () -> lines(aside));
    return ExitCode.DONE.code();
  }

  private List<String> lines(Optional<Path> aside) {
    List<String> lines = new ArrayList<>();
    lines.add("Restored %s from %s.".formatted(place(), folder));
    aside.ifPresent(
        before -> lines.add("The previous database was renamed to %s.".formatted(before)));
    lines.add(
        switch (which) {
          case PRODUCER ->
              Hint.of("Start the producer. It rejects new events until you run ./inorder resume");
          case CONSUMER -> "Start the consumer. Missing events are redelivered automatically.";
        });
    return lines;
  }

  private Path place() {
    return switch (which) {
      case PRODUCER -> databases.producerFile();
      case CONSUMER -> databases.consumerFile();
    };
  }
}
