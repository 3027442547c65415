package dev.inorder.bench.harness;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Throughput measured in alternating turns, so that drift in the machine's speed affects all. */
public final class Rounds<T> {
  private final List<T> contenders;

  /** Events/s by contender and round. */
  private final double[][] rates;

  /** Runs and prints the rounds; each starts with the next contender. */
  public Rounds(List<T> contenders, int rounds, ToDoubleFunction<T> turn, PrintStream out) {
    this(contenders, rounds, "events/s", turn, out);
  }

  /** For figures other than throughput. */
  public Rounds(
      List<T> contenders, int rounds, String unit, ToDoubleFunction<T> turn, PrintStream out) {
    this.contenders = contenders;
    this.rates = new double[contenders.size()][rounds];
    contenders.forEach(contender -> out.printf("%24s", contender));
    out.println("  (" + unit + ")");
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < rates.length; i++) {
        int next = (round + i) % rates.length;
        rates[next][round] = turn.applyAsDouble(contenders.get(next));
      }
      for (var ofContender : rates) {
        out.printf(Locale.ROOT, "%,24.0f", ofContender[round]);
      }
      out.println();
    }
    contenders.forEach(each -> out.printf(Locale.ROOT, "%,24.0f", medianRate(each)));
    out.println("  (median)");
  }

  public double medianRate(T contender) {
    return median(rates[contenders.indexOf(contender)]);
  }

  public double medianRatio(T numerator, T denominator) {
    return median(ratios(numerator, denominator));
  }

  /** The median and range of the per-round ratios. */
  public String ratio(T numerator, T denominator) {
    var ratios = ratios(numerator, denominator);
    return String.format(
        Locale.ROOT,
        "%s / %s: median %.2f, range %.2f to %.2f%s",
        numerator,
        denominator,
        median(ratios),
        ratios[0],
        ratios[ratios.length - 1],
        interval(ratios));
  }

  /**
   * The 95 % confidence interval of the median, if there are enough values. The number of values
   * below the true median is binomial, which gives the ranks of its ends.
   */
  private static String interval(double[] sorted) {
    int rank = (int) ((sorted.length + 1 - 1.96 * Math.sqrt(sorted.length)) / 2);
    return rank < 1
        ? ""
        : String.format(
            Locale.ROOT,
            ", 95 %% interval of the median %.3f to %.3f",
            sorted[rank - 1],
            sorted[sorted.length - rank]);
  }

  private double[] ratios(T numerator, T denominator) {
    var above = rates[contenders.indexOf(numerator)];
    var below = rates[contenders.indexOf(denominator)];
    return IntStream.range(0, above.length)
        .mapToDouble(i -> above[i] / below[i])
        .sorted()
        .toArray();
  }

  public static double median(double[] values) {
    var sorted = Arrays.stream(values).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }
}
