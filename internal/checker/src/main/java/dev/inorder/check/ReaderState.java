package dev.inorder.check;

import dev.inorder.check.rows.Ledger;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.storage.FrozenDatabase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How much of a producer's feed one source of a reader must have.
 *
 * @param start it began after this number
 * @param cursor the last number that it has passed; 0 if the producer does not have its epoch
 * @param types its filter; empty for all types
 * @param parked by flow, the seq from which the cursor passes over its events
 * @param acknowledged by flow, the seq up to which an operator kept the reader's own events
 */
record ReaderState(
    long start,
    long cursor,
    List<String> types,
    Map<String, Long> parked,
    Map<String, Long> acknowledged) {
  private static final String HAS_READ =
      "SELECT 1 FROM upstream, source WHERE from_now IS NOT NULL OR name IS NOT NULL";
  private static final String CURSOR = "SELECT cursor FROM upstream";

  private static final String EPOCH = "SELECT max(number) FROM epoch";
  private static final String PARKED = "SELECT flow_id, seq FROM parked";
  private static final String ACKNOWLEDGED =
      "SELECT flow_id, max(seq) FROM act WHERE act = 'acknowledge' GROUP BY flow_id";

  /** It begins with epoch, number, start and types. */
  private static final Pattern CURSOR_TEXT =
      Pattern.compile("(\\d+)\\.(\\d{1,18})\\.(\\d{1,18})\\.([^.]*)\\..+");

  /** Whether a source's database is filled from a feed. */
  static boolean isReader(FrozenDatabase source) {
    return source.hasColumn("upstream", "cursor") && Sources.text(source, HAS_READ).isPresent();
  }

  static ReaderState of(Optional<FrozenDatabase> producer, FrozenDatabase source) {
    var epoch =
        producer
            .filter(each -> each.hasColumn("reader", "start"))
            .flatMap(each -> Sources.text(each, EPOCH));
    var cursor =
        Sources.text(source, CURSOR)
            .map(CURSOR_TEXT::matcher)
            .filter(parts -> parts.matches() && epoch.equals(Optional.of(parts.group(1))));
    return new ReaderState(
        cursor.map(parts -> Long.valueOf(parts.group(3))).orElse(0L),
        cursor.map(parts -> Long.valueOf(parts.group(2))).orElse(0L),
        cursor
            .map(parts -> parts.group(4))
            .filter(text -> !text.isEmpty())
            .map(text -> List.of(text.split(",", -1)))
            .orElse(List.of()),
        byFlow(source, PARKED),
        byFlow(source, ACKNOWLEDGED));
  }

  private static Map<String, Long> byFlow(FrozenDatabase source, String sql) {
    Map<String, Long> seqs = new HashMap<>();
    Ledger.forEach(source.rows(sql, FlowSeq::of), place -> seqs.put(place.flow(), place.seq()));
    return seqs;
  }

  boolean isAcknowledged(FlowSeq place) {
    return acknowledged.containsKey(place.flow())
        && place.seq() <= acknowledged.getOrDefault(place.flow(), 0L);
  }

  /** Whether the inbox must have an event. */
  boolean isDue(FeedCheck.Numbered event) {
    return start < event.number()
        && event.number() <= cursor
        && (types.isEmpty() || types.contains(event.type()))
        && event.place().seq() < parked.getOrDefault(event.place().flow(), Long.MAX_VALUE)
        && !isAcknowledged(event.place());
  }
}
