package dev.inorder.launcher.database;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.check.Backup;
import dev.inorder.check.Report;
import dev.inorder.check.Sources;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Progress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ./inorder backup}. */
public @Command(
    header = "Back up both databases while the services run.",
    description = {
      "Copy the producer's database, and the consumer's for every source, into a folder and check"
          + " the copies. The services may be running.",
      "An existing copy is never overwritten, and an interrupted backup can be repeated.",
      "Exit code 1 if the check fails or a source's file is missing."
    },
    footer = {"", "Example: ./inorder backup backup/$(date +%%F)"}) final class BackupCommand
    implements Callable<Integer> {
  @Mixin private Databases databases = new Databases();
  @Mixin private Output output = new Output();

  @Parameters(paramLabel = "FOLDER", description = "The destination; created if missing.")
  private Path folder = Path.of("");

  @Override
  public Integer call() {
    var backup = new Backup(folder);
    var producer = Databases.file(databases.producer());
    var consumer = Databases.file(databases.consumer());
    var sources = Sources.beside(consumer);
    long all =
        size(producer)
            + size(consumer)
            + sources.stream().mapToLong(source -> size(Sources.file(consumer, source))).sum();
    var report =
        Progress.watch(
            "copying, then checking",
            () -> (double) backup.bytesCopied(sources) / all,
            () -> backup.make(producer, consumer, databases.relay()));
    output.print(json(backup, report), () -> lines(backup, report));
    return CheckCommand.exitCode(report).code();
  }

  private static ObjectNode json(Backup backup, Report report) {
    var json = CheckCommand.json(report);
    var files = json.putArray("files");
    backup
        .files()
        .forEach(file -> files.addObject().put("file", file.toString()).put("bytes", size(file)));
    return json;
  }

  private List<String> lines(Backup backup, Report report) {
    List<String> lines = new ArrayList<>();
    for (var file : backup.files()) {
      lines.add("%s: %,d KiB".formatted(file, size(file) / 1024));
    }
    lines.add("Copied " + databases + ". Check of the copies:");
    lines.addAll(report.lines());
    lines.add(
        Hint.of(
                "To restore a database, stop its service, then run: ./inorder restore producer %s%s (or consumer)")
            .formatted(Printable.shellQuoted(folder.toString()), databases.nodeOption()));
    return lines;
  }

  /** 0 where there is no such file. */
  private static long size(Path file) {
    return file.toFile().length();
  }
}
