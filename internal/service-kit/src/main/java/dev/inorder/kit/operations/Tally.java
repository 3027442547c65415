package dev.inorder.kit.operations;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/**
 * Counters of one name, one for each word of a set. All of them are there from the start, so that a
 * scrape also shows what has not come yet.
 */
public final class Tally<W extends Enum<W>> {
  private final Map<W, Counter> counters;

  /**
   * Starts with every word at nothing.
   *
   * @param label under which a counter has its word
   */
  public Tally(MeterRegistry registry, String name, String label, Class<W> words) {
    this(registry, name, label, words, Tags.empty());
  }

  /** The same, with further labels on every counter. */
  public Tally(MeterRegistry registry, String name, String label, Class<W> words, Tags others) {
    this.counters = new EnumMap<>(words);
    for (var word : words.getEnumConstants()) {
      counters.put(
          word, registry.counter(name, others.and(label, word.name().toLowerCase(Locale.ROOT))));
    }
  }

  public void count(W word) {
    requireNonNull(counters.get(word)).increment();
  }
}
