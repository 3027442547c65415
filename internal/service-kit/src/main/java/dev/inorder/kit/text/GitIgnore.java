package dev.inorder.kit.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps files with payloads or secrets out of {@code git add}, also in a later repository. */
public final class GitIgnore {
  public static final String NAME = ".gitignore";

  private GitIgnore() {}

  /**
   * Lists a file, and those whose names start with its name, in the {@code .gitignore} beside it.
   * That is only appended to, because the folder may be the user's own.
   */
  public static void add(Path file) throws IOException {
    var list = file.resolveSibling(NAME);
    var line = line(file.getFileName().toString());
    var text = Files.exists(list) ? TextFile.read(list) : "";
    boolean isCovered =
        text.lines()
            .filter(each -> each.startsWith("/") && each.endsWith("*"))
            .anyMatch(each -> line.startsWith(each.substring(0, each.length() - 1)));
    if (!isCovered) {
      var separator = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
      Files.writeString(list, separator + line + "\n", UTF_8, CREATE, APPEND, NOFOLLOW_LINKS);
    }
  }

  private static String line(String name) {
    return "/" + name.replaceAll("[\\\\*?\\[]", "\\\\$0").replaceAll("\\R", "?") + "*";
  }
}
