package dev.inorder.event;

import java.math.BigDecimal;
import java.util.Optional;

/** Parses decimal numbers exactly, without expanding one that is too long. */
public final class ExactNumber {
  /** Parsing takes quadratic time, so longer text is refused unread. */
  private static final int SPELLING_CHARACTERS = 4 * Limits.NUMBER_DIGITS;

  private ExactNumber() {}

  /**
   * Empty unless it is a number of at most {@value Limits#NUMBER_DIGITS} digits in plain notation.
   */
  public static Optional<BigDecimal> parse(String spelling) {
    if (spelling.length() > SPELLING_CHARACTERS) {
      return Optional.empty();
    }
    try {
      var number = new BigDecimal(spelling);
      if (number.signum() == 0 && number.scale() < 0) {
        return Optional.of(BigDecimal.ZERO);
      }
      long scale = number.scale();
      long digits = Math.max(number.precision() - scale, 1) + Math.max(scale, 0);
      return digits <= Limits.NUMBER_DIGITS ? Optional.of(number) : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
