package dev.inorder.launcher.terminal;

import static java.util.stream.Collectors.joining;

import dev.inorder.kit.text.Printable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Colours words of the protocol by what they mean for whoever looks. */
public enum Colours {
  NONE,
  ANSI;

  private static final String RED = "\u001b[31m";
  private static final String YELLOW = "\u001b[33m";
  private static final String GREEN = "\u001b[32m";
  private static final String END = "\u001b[0m";

  /** Encloses a word to colour. It is random, so that users' text cannot imitate it. */
  private static final String MARK = "\0" + ThreadLocalRandom.current().nextLong() + "\0";

  public static Colours of(Terminal terminal) {
    return terminal.isColoured() ? ANSI : NONE;
  }

  /** Marks a word for {@link #printable} to colour. */
  public String word(String word) {
    return this == NONE || colour(word).isEmpty() ? word : MARK + word + MARK;
  }

  /** Escapes a line and colours its marked words. */
  static String printable(String line) {
    var parts = line.split(MARK, -1);
    return IntStream.range(0, parts.length)
        .mapToObj(i -> i % 2 == 0 ? Printable.escape(parts[i]) : colour(parts[i]) + parts[i] + END)
        .collect(joining());
  }

  private static String colour(String word) {
    return switch (word) {
      case "quarantined", "blocked", "lost", "operator", "down", "parked", "failing" -> RED;
      case "gap",
          "waiting",
          "pending",
          "ready",
          "relay",
          "consumer",
          "waits",
          "paused",
          "connecting" ->
          YELLOW;
      case "committed", "accepted", "applied", "idle", "yes", "active", "reading" -> GREEN;
      default -> "";
    };
  }
}
