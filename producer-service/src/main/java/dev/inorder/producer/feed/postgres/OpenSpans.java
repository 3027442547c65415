package dev.inorder.producer.feed.postgres;

import static java.util.stream.Collectors.joining;

import dev.inorder.storage.Snapshot.Visibility;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Which positions of the outbox may still appear: all after {@code top}, and the holes in some
 * spans before it. A transaction has its ID before it takes a position, so a hole belongs to one
 * whose ID is below that of the numbering that saw the hole. The span closes when all of those have
 * ended, and is searched only when one has.
 */
record OpenSpans(long top, List<Span> spans) {
  /**
   * Positions from one hole to another.
   *
   * @param bound the transactions that can fill the holes have lower IDs
   * @param open how many of those had not ended when the span was last searched
   */
  record Span(long first, long last, long bound, long open) {
    boolean mayHaveGrown(Visibility seen) {
      return seen.openBelow(bound) != open;
    }
  }

  /** Reads the text in the feed's last row. An empty one means no spans up to that run's end. */
  static OpenSpans parse(String text, long endOfRun) {
    if (text.isEmpty()) {
      return new OpenSpans(endOfRun, List.of());
    }
    var parts = text.split(" ", -1);
    return new OpenSpans(
        Long.parseLong(parts[0]),
        Stream.of(parts)
            .skip(1)
            .map(span -> Stream.of(span.split("-", -1)).mapToLong(Long::parseLong).toArray())
            .map(span -> new Span(span[0], span[1], span[2], span[3]))
            .toList());
  }

  /**
   * The state after a numbering. Neighbours that wait for the same transactions are merged, so
   * there are never more spans than open transactions.
   *
   * @param runs the positions after {@code top} that it numbered, ascending
   * @param ownId takes its transaction ID, after its snapshot
   */
  OpenSpans after(List<Run> runs, Visibility seen, LongSupplier ownId) {
    if (spans.isEmpty() && runs.size() == 1 && runs.getFirst().first() == top + 1) {
      return new OpenSpans(runs.getFirst().last(), spans);
    }
    long own = ownId.getAsLong();
    List<Span> all = new ArrayList<>(spans);
    long end = top;
    for (var run : runs) {
      if (run.first() > end + 1) {
        all.add(new Span(end + 1, run.first() - 1, own, 0));
      }
      end = run.last();
    }
    List<Span> left = new ArrayList<>();
    for (var span : all) {
      // A bound from the future is that of the server that this database was dumped from.
      long open = span.bound > own ? 0 : seen.openBelow(span.bound);
      if (open > 0) {
        long first =
            !left.isEmpty() && left.getLast().open == open ? left.removeLast().first : span.first;
        left.add(new Span(first, span.last, span.bound, open));
      }
    }
    return new OpenSpans(end, left);
  }

  /** Consecutive positions. */
  record Run(long first, long last) {}

  @Override
  public String toString() {
    return top + spansText();
  }

  /** The part of the text that follows {@code top}. */
  String spansText() {
    return spans.stream()
        .map(span -> " " + span.first + "-" + span.last + "-" + span.bound + "-" + span.open)
        .collect(joining());
  }
}
