package dev.inorder.producer.continuity;

import dev.inorder.kit.service.Elapsed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides which row a copy of a reader's database reports to. Each copy needs its own, or one
 * copy's progress would let the producer delete events that another lacks (decision 0049).
 */
final class CopyRule {
  static final int LIMIT = 10;

  /** Any copy takes the reader's name from one that has been silent this long. */
  private static final Duration TAKEOVER = Duration.ofMinutes(1);

  private CopyRule() {}

  sealed interface Verdict {}

  /** The copy has a row. An original that returns takes the reader's name back. */
  record Known(ReaderRow row, boolean takesName) implements Verdict {}

  /** The copy inherits the row of a database that cannot come back. */
  record Replaces(ReaderRow row) implements Verdict {}

  record TooMany() implements Verdict {}

  /**
   * The copy gets a new row and the reader's name, because it is usually a restore that replaces
   * the original. Only the row with the name holds back retention without a time limit.
   */
  record Added(Optional<String> bookmark) implements Verdict {}

  /**
   * Decides on the database that fetches.
   *
   * @param rows the one that has the reader's name, followed by the other copies
   */
  static Verdict decide(
      List<ReaderRow> rows, ReaderInstance caller, ReaderPosition position, Instant now) {
    var named = rows.getFirst();
    for (var row : rows) {
      if (row.isOf(caller)) {
        boolean isPreferred = row.since().isBefore(named.since()) || isSilent(named, now);
        return new Known(row, isPreferred && !row.equals(named));
      }
    }
    for (var row : rows) {
      // A row without an instance goes to the first database that has one.
      if (row.instance().stream()
          .allMatch(earlier -> caller.replaces(earlier, position.isBehind(row.reader())))) {
        return new Replaces(row);
      }
    }
    // The bookmark shows a copy what it lacks, but only within one incarnation. An original that
    // inherited the bookmark of a restored test copy would wrongly count itself as restored.
    return rows.size() >= LIMIT
        ? new TooMany()
        : new Added(
            named
                .instance()
                .filter(earlier -> earlier.incarnation().equals(caller.incarnation()))
                .flatMap(ignored -> named.bookmark()));
  }

  static boolean isSilent(ReaderRow row, Instant now) {
    return Elapsed.exceeds(TAKEOVER, row.seenAt(), now);
  }
}
