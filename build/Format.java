import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions.Style;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Formats every Java file below the working directory, or with {@code check} only says which are
 * not formatted.
 */
class Format {
  public static void main(String[] arguments) throws IOException {
    boolean check = List.of(arguments).contains("check");
    var unformatted = sources().parallelStream().filter(file -> !isFormatted(file, check)).toList();
    unformatted.forEach(
        file -> System.out.println((check ? "not formatted: " : "formatted: ") + file));
    if (check && !unformatted.isEmpty()) {
      System.out.println("run `make format`");
      System.exit(1);
    }
  }

  private static List<Path> sources() throws IOException {
    try (var files = Files.walk(Path.of("."))) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .filter(file -> !file.toString().contains("/target/"))
          .sorted()
          .toList();
    }
  }

  /** Whether a file was formatted before; unless it is only checked, it is afterwards. */
  private static boolean isFormatted(Path file, boolean check) {
    try {
      var text = Files.readString(file, UTF_8);
      var ordered =
          ImportOrderer.reorderImports(RemoveUnusedImports.removeUnusedImports(text), Style.GOOGLE);
      var formatted = new Formatter().formatSource(ordered);
      if (!check && !formatted.equals(text)) {
        Files.writeString(file, formatted, UTF_8);
      }
      return formatted.equals(text);
    } catch (IOException | FormatterException e) {
      throw new IllegalStateException(file + ": " + e.getMessage(), e);
    }
  }
}
