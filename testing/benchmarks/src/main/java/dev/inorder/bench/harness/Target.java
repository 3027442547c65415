package dev.inorder.bench.harness;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/** A measured figure beside what is required of it. */
public record Target(String name, double value, String required, boolean isMet) {
  public static Target atMost(String name, double value, double limit) {
    return new Target(name, value, "at most " + plain(limit), value <= limit);
  }

  public static Target atLeast(String name, double value, double limit) {
    return new Target(name, value, "at least " + plain(limit), value >= limit);
  }

  public static Target under(String name, double value, double limit) {
    return new Target(name, value, "under " + plain(limit), value < limit);
  }

  /** Prints the targets of each measurement again, after a run. */
  public static void sumUp(List<List<Target>> measurements, double scale, PrintStream out) {
    if (measurements.size() > 1) {
      out.println("all targets");
      measurements.forEach(targets -> targets.forEach(out::println));
    }
    if (scale != 1) {
      out.println("The targets apply to --scale 1.");
    }
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "  %-66s %9.3f  %-13s %s", name, value, required, isMet ? "met" : "MISSED");
  }

  private static String plain(double number) {
    return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
  }
}
