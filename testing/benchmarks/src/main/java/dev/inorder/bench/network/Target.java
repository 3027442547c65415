package dev.inorder.bench.network;

import java.math.BigDecimal;
import java.util.Locale;

/** A measured figure beside what is required of it. */
record Target(String name, double value, String required, boolean isMet) {
  static Target atMost(String name, double value, double limit) {
    return new Target(name, value, "at most " + plain(limit), value <= limit);
  }

  static Target under(String name, double value, double limit) {
    return new Target(name, value, "under " + plain(limit), value < limit);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "  %-66s %9.3f  %-12s %s", name, value, required, isMet ? "met" : "MISSED");
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
