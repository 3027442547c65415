package dev.inorder.launcher.init;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import dev.inorder.nodefile.NodeFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates a project's files in the current folder, and overwrites nothing. */
final class NewFiles {
  private NewFiles() {}

  /** Writes every file or none. A node file with another extension is in the way too. */
  static void write(Map<String, String> files) throws IOException {
    var existing =
        Stream.concat(NodeFile.FILE_NAMES.stream(), files.keySet().stream())
            .distinct()
            .filter(name -> Files.exists(Path.of(name), NOFOLLOW_LINKS))
            .toList();
    if (!existing.isEmpty()) {
      throw refused(
          "nothing was written, because this folder already has %s; move what is in the way, or run init in another folder"
              .formatted(String.join(", ", existing)));
    }
    var created = new ArrayList<Path>();
    for (var file : files.entrySet()) {
      try {
        create(Path.of(file.getKey()), file.getValue(), created);
      } catch (IOException e) {
        for (var path : created.reversed()) {
          Files.delete(path);
        }
        throw refused(
            "nothing was written, because %s cannot be created: %s"
                .formatted(file.getKey(), reason(e)));
      }
    }
  }

  private static void create(Path file, String text, List<Path> created) throws IOException {
    var folder = file.getParent();
    if (folder != null && !Files.isDirectory(folder)) {
      created.add(Files.createDirectory(folder));
    }
    try (var writer = Files.newBufferedWriter(file, CREATE_NEW)) {
      created.add(file);
      writer.write(text);
    }
  }

  private static String reason(IOException failure) {
    return switch (failure) {
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException e -> e.getFile() + " is in the way";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
