package dev.inorder.storage.sqlite.files;

import dev.inorder.kit.database.DatabaseUnusable;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds a database's files when its path is a symbolic link. */
public final class Links {
  /** The same limit as in Linux. */
  private static final int MAX_DEPTH = 40;

  private Links() {}

  /**
   * The file that a link leads to, even if that is missing. Any other path is returned unchanged. A
   * database's log and lock file are beside this file.
   */
  public static Path follow(Path path) {
    var file = path;
    for (int depth = 0; Files.isSymbolicLink(file); depth++) {
      if (depth == MAX_DEPTH) {
        throw new DatabaseUnusable(path + " is a loop of symbolic links");
      }
      file = target(file);
    }
    return file;
  }

  /**
   * The path of an additional database. It is beside the first one's target, so that every name of
   * that leads to it, unless it already exists beside the link.
   */
  public static Path beside(Path first, String name) {
    var besideLink = Path.of(first + "." + name);
    return Files.exists(besideLink, LinkOption.NOFOLLOW_LINKS)
            || Files.exists(Path.of(besideLink + ".lock"))
        ? besideLink
        : Path.of(follow(first) + "." + name);
  }

  /** What follows the name and a dot in the names of the files beside a link and its target. */
  public static List<String> suffixes(Path first) {
    return Stream.of(first, follow(first))
        .distinct()
        .flatMap(file -> suffixesBeside(file).stream())
        .distinct()
        .toList();
  }

  private static List<String> suffixesBeside(Path file) {
    var folder = file.toAbsolutePath().resolveSibling(".");
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    var prefix = file.getFileName() + ".";
    return DatabaseUnusable.ifFails(
        "failed to list the files beside " + file,
        () -> {
          try (var files = Files.list(folder)) {
            return files
                .map(other -> other.getFileName().toString())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
          }
        });
  }

  private static Path target(Path link) {
    return DatabaseUnusable.ifFails(
        "failed to follow the symbolic link " + link,
        () -> {
          var target = link.resolveSibling(Files.readSymbolicLink(link)).toAbsolutePath();
          var folder = target.getParent();
          return folder != null && Files.isDirectory(folder)
              ? folder.toRealPath().resolve(target.getFileName())
              : target;
        });
  }
}
