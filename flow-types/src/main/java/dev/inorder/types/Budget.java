package dev.inorder.types;

import java.util.function.Supplier;

/**
 * Bounds the work of validating one payload or compiling one definition. It counts steps rather
 * than time, so that the producer and the consumer reach the same verdict.
 */
final class Budget {
  private static final int STEPS = 2_000_000;

  /** The validator gives regular expressions no context to carry the budget in. */
  private static final ScopedValue<Budget> CURRENT = ScopedValue.newInstance();

  private long left = STEPS;

  /** A limit was reached; the message names it. */
  static final class Exceeded extends RuntimeException {
    Exceeded(String message) {
      super(message, null, false, false);
    }
  }

  <T> T call(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }

  static void spend(long steps) {
    var budget = CURRENT.get();
    budget.left -= steps;
    if (budget.left < 0) {
      throw new Exceeded("the schema exceeds the limit of " + STEPS + " evaluation steps");
    }
  }
}
