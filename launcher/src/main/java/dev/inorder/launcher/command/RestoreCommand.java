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
    header = "Put a database back from a backup.",
    description = {
      "Put the copy of one database back in its place, while its program does not run. The files"
          + " that are there are kept under another name.",
      "Exit code 2 if the copy cannot be used, or the program runs; then nothing is changed."
    },
    footer = {"", "Example: ./inorder restore producer backup/2026-12-18"})
final class RestoreCommand implements Callable<Integer> {
  @Mixin private Databases databases = new Databases();
  @Mixin private Output output = new Output();

  @Parameters(index = "0", paramLabel = "producer|consumer", description = "Whose database.")
  private Which which = Which.PRODUCER;

  @Parameters(index = "1", paramLabel = "FOLDER", description = "Where the backup is.")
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
    lines.add("%s is the one of %s again.".formatted(place(), folder));
    aside.ifPresent(before -> lines.add("What was there is %s now.".formatted(before)));
    lines.add(
        switch (which) {
          case PRODUCER ->
              "Start the producer. It commits nothing new until you say so: ./inorder resume";
          case CONSUMER ->
              "Start the consumer. What it no longer has is sent to it again, by itself.";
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
