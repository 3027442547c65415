package dev.inorder.types.internal;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Periods as people type them: 30d, 30 days, 12H, 2w, 1d12h, or P30D in ISO 8601. */
public final class Durations {
  public static final String RULE =
      "a period from 1s to 36500d with a unit (s, m, h, d or w), such as 30d or 12h";

  private static final Duration LONGEST = Duration.ofDays(36_500);
  private static final int LONGEST_TEXT = 100;
  private static final Pattern PART =
      Pattern.compile("(?i)(?:(?<=[a-z])(?:,|\\h+and)?\\h*)?([0-9]{1,12})\\h*([a-z]+)");
  private static final Pattern ISO =
      Pattern.compile("(?i)P((?:[0-9]+[WD])*)(?:T((?:[0-9]+[HMS])+))?");

  /** A capital M is a month in many tools, and a minute in others. */
  private static final Pattern CAPITAL_M =
      Pattern.compile("(?!(?i:P))[^M]*[0-9]\\h*M(?![A-Za-z]).*");

  private static final Pattern CALENDAR =
      Pattern.compile("(?i).*[0-9]\\h*(mo|mons?|months?|y|yrs?|years?)(?![a-z]).*|P[^T]*M.*");

  /** From the largest to the smallest. */
  private static final List<Unit> UNITS =
      List.of(
          new Unit("w", "wks?|weeks?", 7 * 86_400),
          new Unit("d", "days?", 86_400),
          new Unit("h", "hrs?|hours?", 3_600),
          new Unit("m", "mins?|minutes?", 60),
          new Unit("s", "secs?|seconds?", 1));

  private record Unit(String letter, String words, long seconds) {
    boolean isNamed(String name) {
      return name.toLowerCase(Locale.ROOT).matches(letter + "|" + words);
    }
  }

  private Durations() {}

  /** Empty if the text breaks {@link #RULE}; {@link #ruleFor} then says how. */
  public static Optional<Duration> parse(String text) {
    return sum(text.strip()).filter(sum -> !sum.isZero() && sum.compareTo(LONGEST) <= 0);
  }

  /** What a refused text must be instead; it continues a sentence that ends in "must be". */
  public static String ruleFor(String refused) {
    var text = refused.strip();
    if (text.matches("[0.]+") || sum(text).filter(Duration::isZero).isPresent()) {
      return "longer than zero, such as 30d";
    }
    if (text.matches("[-−].*")) {
      return "a positive period, such as 30d";
    }
    if (text.matches("[0-9]{1,12}")) {
      return "given with a unit, such as %sd for days or %1$sh for hours".formatted(text);
    }
    if (CAPITAL_M.matcher(text).matches()) {
      return "given without M, which can mean minutes or months: write min for minutes, or 30d for a month";
    }
    if (CALENDAR.matcher(text).matches()) {
      return "given in days, because months and years vary in length: write 30d for a month, or 365d for a year";
    }
    return text.matches(".*[0-9][.,][0-9].*")
        ? "given in whole numbers, such as 36h or 1d12h"
        : RULE;
  }

  /** Whole seconds as {@link #parse} reads them, such as 30d, 1d12h or 10s. */
  public static String format(Duration period) {
    var text = new StringBuilder();
    long rest = period.toSeconds();
    for (var unit : UNITS.subList(1, UNITS.size())) {
      if (rest >= unit.seconds) {
        text.append(rest / unit.seconds).append(unit.letter);
        rest %= unit.seconds;
      }
    }
    return text.isEmpty() ? "0s" : text.toString();
  }

  private static Optional<Duration> sum(String typed) {
    if (typed.length() > LONGEST_TEXT || CAPITAL_M.matcher(typed).matches()) {
      return Optional.empty();
    }
    var text = ISO.matcher(typed).matches() ? typed.replaceAll("[PpTt]", "") : typed;
    var parts = PART.matcher(text);
    var sum = Duration.ZERO;
    int end = 0;
    // Units must descend, so that a slip such as 1d1d is refused.
    for (var unit : UNITS) {
      if (parts.region(end, text.length()).useTransparentBounds(true).lookingAt()
          && unit.isNamed(parts.group(2))) {
        sum = sum.plusSeconds(Long.parseLong(parts.group(1)) * unit.seconds);
        end = parts.end();
      }
    }
    return end > 0 && end == text.length() ? Optional.of(sum) : Optional.empty();
  }
}
