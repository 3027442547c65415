package dev.inorder.launcher.init;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.inorder.kit.text.GitIgnore;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.sqlite.files.FileOwner;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Creates a project's files in the current folder, and overwrites nothing. */
final class NewFiles {
  private NewFiles() {}

  /** Writes every file or none. A node file with another extension is in the way too. */
  static void write(Starter starter) throws IOException {
    var secrets = starter.secrets();
    var files = starter.files();
    files.putAll(secrets);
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
    var current = "";
    try {
      for (var file : files.entrySet()) {
        current = file.getKey();
        var path = Path.of(current);
        createFolder(path, created);
        created.add(
            secrets.containsKey(current) ? FileOwner.createPrivate(path) : Files.createFile(path));
        Files.writeString(path, file.getValue());
      }
      current = GitIgnore.NAME;
      for (var name : starter.ignored()) {
        GitIgnore.add(Path.of(name));
      }
    } catch (IOException e) {
      for (var path : created.reversed()) {
        Files.delete(path);
      }
      throw refused(
          "nothing was written, because %s cannot be created: %s".formatted(current, reason(e)));
    }
  }

  private static void createFolder(Path file, List<Path> created) throws IOException {
    var folder = file.getParent();
    if (folder != null && !Files.isDirectory(folder)) {
      created.add(Files.createDirectory(folder));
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
