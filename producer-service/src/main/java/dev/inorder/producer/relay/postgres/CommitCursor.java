package dev.inorder.producer.relay.postgres;

import static java.util.stream.Collectors.joining;

import dev.inorder.storage.Snapshot.Visibility;
import dev.inorder.storage.TextArray;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Which rows of {@code outbox_pending} claims have not seen yet. Rows are read in the order of
 * their transaction IDs. A transaction that was still open when its turn came leaves a range of its
 * own behind, so it is read once it has committed, and delays no other.
 *
 * @param ranges ascending; the last one has no end
 */
record CommitCursor(List<Range> ranges) {
  static final CommitCursor START = new CommitCursor(List.of(new Range(0, 0, Long.MAX_VALUE)));

  /** The unread rows, as {@code unread}. Takes {@link #arguments} as ?1 to ?3. */
  static final String UNREAD =
      """
      unnest(?1::text[], ?2::bigint[], ?3::text[]) AS range (first, after, last), LATERAL (
        SELECT transaction, position, flow_id, seq FROM outbox_pending
        WHERE (transaction, position + 0) > (first::xid8, after) AND transaction <= last::xid8 %s
        ORDER BY transaction, position + 0 LIMIT (SELECT ?4)
      ) AS unread\
      """;

  /** The rows after a position in the transaction {@code first}, through all of {@code last}. */
  record Range(long first, long after, long last) {
    @Override
    public String toString() {
      return first + "-" + after + "-" + last;
    }
  }

  static CommitCursor parse(String text) {
    if (text.isEmpty()) {
      return START;
    }
    return new CommitCursor(
        Stream.of(text.split(",", -1))
            .map(range -> Stream.of(range.split("-", -1)).mapToLong(Long::parseLong).toArray())
            .map(range -> new Range(range[0], range[1], range[2]))
            .toList());
  }

  /** Whether a transaction was still open when the cursor passed it. */
  boolean isLate(long transaction) {
    return transaction < ranges.getLast().first;
  }

  /** The cursor after a query that has read everything it could see. */
  CommitCursor afterAll(Visibility seen) {
    return after(seen.next(), 0, seen);
  }

  /** The cursor after a query that has read what it could see up to a row. */
  CommitCursor after(long transaction, long position, Visibility seen) {
    List<Range> left = new ArrayList<>();
    for (var range : ranges) {
      for (long open : seen.open()) {
        if (range.first <= open && open <= range.last && open < transaction) {
          left.add(new Range(open, 0, open));
        }
      }
      if (range.first > transaction || (range.first == transaction && range.after > position)) {
        left.add(range);
      } else if (range.last >= transaction) {
        left.add(new Range(transaction, position, range.last));
      }
    }
    return new CommitCursor(left);
  }

  /** The arguments of {@link #UNREAD}, followed by others. */
  Object[] arguments(int limit, Object... others) {
    return Stream.concat(
            Stream.<Object>of(
                TextArray.of(ranges, range -> Long.toString(range.first)),
                ranges.stream().mapToLong(Range::after).toArray(),
                TextArray.of(ranges, range -> Long.toString(range.last)),
                limit),
            Stream.of(others))
        .toArray();
  }

  @Override
  public String toString() {
    return ranges.stream().map(Range::toString).collect(joining(","));
  }
}
