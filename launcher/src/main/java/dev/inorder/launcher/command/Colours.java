package dev.inorder.launcher.command;

import static java.util.stream.Collectors.joining;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Colours words of the protocol by what they mean for whoever looks. */
enum Colours {
  NONE,
  ANSI;

  private static final String RED = "\u001b[31m";
  private static final String YELLOW = "\u001b[33m";
  private static final String GREEN = "\u001b[32m";
  private static final String END = "\u001b[0m";
  private static final Pattern COLOURED_WORD = Pattern.compile("\\e\\[3[123]m[a-z]+\\e\\[0m");

  static Colours of(Terminal terminal) {
    return terminal.isColoured() ? ANSI : NONE;
  }

  String word(String word) {
    return switch (this) {
      case NONE -> word;
      case ANSI -> {
        var colour = colour(word);
        yield colour.isEmpty() ? word : colour + word + END;
      }
    };
  }

  /** {@link Text#printable} for a line whose words may already be coloured. */
  String printable(String line) {
    return switch (this) {
      case NONE -> Text.printable(line);
      case ANSI ->
          Stream.of(COLOURED_WORD.splitWithDelimiters(line, 0))
              .map(part -> COLOURED_WORD.matcher(part).matches() ? part : Text.printable(part))
              .collect(joining());
    };
  }

  private static String colour(String word) {
    return switch (word) {
      case "quarantined", "blocked", "lost", "operator" -> RED;
      case "gap", "waiting", "pending", "ready", "relay", "consumer", "waits" -> YELLOW;
      case "committed", "accepted", "applied", "idle", "yes" -> GREEN;
      default -> "";
    };
  }
}
