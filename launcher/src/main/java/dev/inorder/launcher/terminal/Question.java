package dev.inorder.launcher.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Asks the person who runs a command, on standard error. */
public final class Question {
  private Question() {}

  /** Whether standard input, output and error are all terminals. The script finds that out. */
  public static boolean canAsk() {
    return Boolean.getBoolean("inorder.interactive");
  }

  /** Prints some lines and a question. Anything but yes is a no, and so is the end of the input. */
  public static boolean confirm(Output output, List<String> lines, String question) {
    output.prompt(lines, question + " [y/N] ");
    return Set.of("y", "yes").contains(readLine().strip().toLowerCase(Locale.ROOT));
  }

  /** Reads no further than the line, so that the next question gets the rest. */
  private static String readLine() {
    var line = new StringBuilder();
    try {
      for (int c = System.in.read(); c >= 0 && c != '\n'; c = System.in.read()) {
        line.append((char) c);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return line.toString();
  }
}
