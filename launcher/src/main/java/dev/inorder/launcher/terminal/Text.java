package dev.inorder.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Redaction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.TypeConversionException;

/** How single things are written for people. */
public final class Text {
  private static final String CUT = "…";

  private Text() {}

  /** The number of terminal columns that a text takes. */
  static int width(String text) {
    return text.codePoints().map(Text::width).sum();
  }

  private static int width(int c) {
    if (Character.getType(c) == Character.NON_SPACING_MARK
        || Character.getType(c) == Character.FORMAT) {
      return 0;
    }
    boolean isEastAsian =
        (0x2E80 <= c && c <= 0xA4CF)
            || (0xAC00 <= c && c <= 0xD7A3)
            || (0xFF01 <= c && c <= 0xFF60);
    return isEastAsian || Character.isIdeographic(c) || Character.isEmojiPresentation(c) ? 2 : 1;
  }

  /** Without its middle, if it is wider than that: the ends are what tells ids apart. */
  public static String shortened(String text, int most) {
    if (width(text) <= most) {
      return text;
    }
    int end = (most - CUT.length()) / 2;
    int start = most - CUT.length() - end;
    return prefix(text, start) + CUT + prefix(new StringBuilder(text).reverse(), end).reverse();
  }

  private static StringBuilder prefix(CharSequence text, int columns) {
    var prefix = new StringBuilder();
    int used = 0;
    for (int c : text.codePoints().limit(columns).toArray()) {
      used += width(c);
      if (used <= columns) {
        prefix.appendCodePoint(c);
      }
    }
    return prefix;
  }

  /** Broken between words into lines that are no longer than that, each behind an indent. */
  public static List<String> wrapped(String text, int most, String indent) {
    List<String> lines = new ArrayList<>();
    var line = new StringBuilder();
    for (var word : text.split(" ", -1)) {
      if (!line.isEmpty() && indent.length() + line.length() + 1 + word.length() > most) {
        lines.add(indent + line);
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    if (!line.isEmpty()) {
      lines.add(indent + line);
    }
    return lines;
  }

  public static String age(JsonNode time) {
    return ago(time.asText(), Instant.now());
  }

  /** How long ago a time of the protocol was, as roughly as it matters; empty for no time. */
  public static String ago(String time, Instant now) {
    if (time.isEmpty()) {
      return "";
    }
    return roughly(Duration.between(Instant.parse(time), now));
  }

  public static String roughly(Duration passed) {
    if (passed.toMinutes() < 2) {
      return Math.max(0, passed.toSeconds()) + " s";
    }
    if (passed.toHours() < 2) {
      return passed.toMinutes() + " min";
    }
    return passed.toDays() < 2 ? passed.toHours() + " h" : passed.toDays() + " days";
  }

  /** A size in decimal units, as roughly as it matters. */
  public static String bytes(long bytes) {
    var units = List.of("kB", "MB", "GB", "TB");
    double size = bytes / 1000.0;
    int unit = 0;
    for (; size >= 999.95 && unit < units.size() - 1; unit++) {
      size /= 1000;
    }
    return bytes < 1000
        ? bytes + " B"
        : String.format(Locale.ROOT, "%.1f %s", size, units.get(unit));
  }

  /** A file or folder argument, read like a variable. */
  public static Path path(String text) {
    var option = new Settings(Map.of()).option("a path", text);
    return option
        .path()
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not a path%s".formatted(Redaction.of(text), option.placeholderAdvice())));
  }
}
