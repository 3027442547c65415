package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Gone;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Passing;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Withheld;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A range of effect positions as a subscription meets it: the stored events, and the traces of
 * those that are gone.
 *
 * @param last the position up to which the page is complete
 */
record SqlEffectPage(List<Passing> items, long last) {
  private static final int PAGE = 1_000;

  private static final String EFFECTS =
      """
      SELECT position, flow_id, seq, CASE WHEN %s THEN kind END, voided_to
      FROM effect WHERE position > ? AND position <= ? ORDER BY position LIMIT (SELECT ?)\
      """
          .formatted(SubscriptionFeedTable.IS_HANDED_ON);

  /**
   * Each query returns a position, a flow, two seqs after which the range begins, its last seq, the
   * type and a time of erasure.
   */
  private static final String RANGES =
      """
      SELECT position, flow_id, after_seq, (SELECT seq FROM flow_start WHERE flow_id = gone.flow_id), last_seq,
        (SELECT type FROM projection WHERE flow_id = gone.flow_id), erased_at
      FROM (%s) AS gone ORDER BY position\
      """;

  /**
   * Retention waits for every subscription, so a base ahead of one stands for events that it never
   * read.
   */
  private static final String DELETED_HERE =
      RANGES.formatted(
          """
          SELECT base_position AS position, flow_id, 0 AS after_seq, base_seq AS last_seq,
            (SELECT since FROM erasure WHERE flow_id = projection.flow_id) AS erased_at
          FROM projection WHERE base_position > ?1 AND base_position <= ?2 ORDER BY base_position LIMIT (SELECT ?3)\
          """);

  /** The base of an erased flow is judged at the erasure, which has the time. */
  private static final String BASES =
      RANGES.formatted(
          """
          SELECT position, flow_id, seq AS last_seq, CAST(NULL AS bigint) AS erased_at, coalesce(
            (SELECT seq FROM effect WHERE flow_id = own.flow_id AND seq < own.seq ORDER BY seq DESC LIMIT 1),
            (SELECT base_seq FROM projection WHERE flow_id = own.flow_id)) AS after_seq
          FROM effect AS own WHERE position > ?1 AND position <= ?2 AND kind LIKE '%@base' AND voided_to IS NULL
            AND (SELECT 1 FROM erased_range WHERE flow_id = own.flow_id AND own.seq BETWEEN first_seq AND last_seq) IS NULL\
          """);

  private static final String ERASURES =
      RANGES.formatted(
          """
          SELECT position, flow_id, (SELECT first_seq - 1 FROM erased_range WHERE flow_id = own.flow_id) AS after_seq,
            (SELECT last_seq FROM erased_range WHERE flow_id = own.flow_id) AS last_seq, coalesce(
            (SELECT committed_at FROM inbox WHERE flow_id = own.flow_id AND seq = own.seq),
            (SELECT committed_at FROM typed_archive WHERE flow_id = own.flow_id AND seq = own.seq)) AS erased_at
          FROM effect AS own WHERE position > ?1 AND position <= ?2 AND kind LIKE '%.@erased'\
          """);

  /**
   * Reads the first page of the positions after one and up to another. They are in commit order.
   *
   * @param start the position after which the subscription begins
   */
  static SqlEffectPage read(Snapshot view, long after, long end, long start) {
    var effects = view.list(EFFECTS, SqlEffectPage::effect, after, end, PAGE);
    long read = effects.size() == PAGE ? effects.getLast().position() : Math.max(after, end);
    List<Gone> gone = new ArrayList<>();
    if (effects.size() < read - after) {
      gone.addAll(
          view.list(
              DELETED_HERE,
              range(Miss.Cause.DELETED_AT_CONSUMER),
              Math.max(after, start),
              read,
              PAGE));
    }
    long last = gone.size() == PAGE ? gone.getLast().position() : read;
    if (effects.stream()
        .anyMatch(each -> each instanceof AppliedEvent event && event.kind().contains("@"))) {
      gone.addAll(view.list(BASES, range(Miss.Cause.DELETED_AT_PRODUCER), after, last));
      gone.addAll(view.list(ERASURES, range(Miss.Cause.ERASED), after, last));
    }
    gone.removeIf(each -> each.range().firstSeq() > each.range().lastSeq());
    return new SqlEffectPage(
        Stream.concat(effects.stream().filter(each -> each.position() <= last), gone.stream())
            .toList(),
        last);
  }

  private static Passing effect(Row row) {
    var kind = row.optionalText(4);
    return kind.isPresent()
        ? new AppliedEvent(row.integer(1), row.text(2), row.integer(3), kind.get())
        : new Withheld(row.integer(1), row.optionalText(5).isPresent());
  }

  private static Row.Reader<Gone> range(Miss.Cause cause) {
    return row ->
        new Gone(
            row.integer(1),
            row.optionalText(6),
            new Miss(
                cause, row.text(2), Math.max(row.integer(3), row.integer(4)) + 1, row.integer(5)),
            row.time(7));
  }
}
