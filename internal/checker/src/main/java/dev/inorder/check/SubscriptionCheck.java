package dev.inorder.check;

import static dev.inorder.check.Sources.text;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.rows.Ledger;
import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import dev.inorder.storage.service.Storage;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Compares a subscription's queue, cursors and feed position with the effects of one source. Rows
 * of deleted subscriptions are ignored, because the consumer purges them in several transactions.
 */
record SubscriptionCheck(FrozenDatabase source, StoredSubscription subscription, Report report) {
  private static final String SOURCE_ID = "[0-9a-f]{8}([-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}";

  /** Each query begins with this, and returns a flow, a seq and a description. */
  private static final String OWN =
      """
      WITH own AS (
        SELECT id, coalesce((SELECT position FROM subscription_feed WHERE subscription = id), 0) AS fed
        FROM (SELECT CAST(? AS bigint) AS id) AS given
      )
      """;

  private static final String FEED_PAST_EFFECTS =
      OWN
          + """
          SELECT '', 0, 'the feed is at position ' || fed || ', but the last effect is at ' || reached
          FROM own, (SELECT coalesce(max(position), 0) AS reached FROM effect) AS effects WHERE fed > reached\
          """;

  private static final String ROWS_UNLIKE_EFFECTS =
      OWN
          + """
          SELECT kept.flow_id, kept.seq, what || CASE
            WHEN effect.position IS NULL THEN ' has no effect'
            WHEN voided_to IS NOT NULL THEN ' is voided'
            WHEN effect.position > fed THEN ' is at position ' || effect.position || ', but the feed is at ' || fed
            ELSE ' has position ' || kept.position || ', but its effect has ' || effect.position END
          FROM own JOIN (
            SELECT subscription, flow_id, seq, position, 'the queued event' AS what FROM subscription_event
            UNION ALL SELECT subscription, flow_id, seq, NULL, 'the event at the cursor' FROM subscription_cursor
          ) AS kept ON kept.subscription = own.id
          LEFT JOIN effect ON effect.flow_id = kept.flow_id AND effect.seq = kept.seq
          WHERE (effect.position IS NULL OR voided_to IS NOT NULL OR effect.position > fed
          OR effect.position <> kept.position)
          """;

  /** A cursor, which has no position, outlives its effect. A queued event must not. */
  private static final String AND_NO_CURSOR_BELOW_BASE =
      """
      AND (kept.position IS NOT NULL OR NOT EXISTS (
        SELECT 1 FROM projection WHERE projection.flow_id = kept.flow_id AND kept.seq <= base_seq))\
      """;

  private static final String HANDLED_BUT_QUEUED =
      OWN
          + """
          SELECT flow_id, queued.seq, 'the cursor is already at seq ' || handled.seq
          FROM subscription_event AS queued JOIN subscription_cursor AS handled USING (subscription, flow_id)
          WHERE subscription = (SELECT id FROM own) AND queued.seq <= handled.seq ORDER BY 1, 2\
          """;

  private static final String STRANDED =
      OWN
          + """
          SELECT flow_id, min(seq), 'the first queued event of the flow is neither ready nor waiting for a retry'
          FROM subscription_event WHERE subscription = (SELECT id FROM own) GROUP BY flow_id
          HAVING min(seq) = min(CASE WHEN ready = 0 AND retry_at IS NULL THEN seq END)
          """;

  /** A replay keeps the flow that it is queueing from the workers. */
  private static final String AND_NOT_REPLAYING =
      "AND flow_id NOT IN (SELECT flow_id FROM subscription_replay WHERE subscription = (SELECT id FROM own))";

  private static final String MISSED =
      "SELECT sum(last_seq - first_seq + 1), cause FROM subscription_miss WHERE subscription = CAST(? AS bigint) GROUP BY cause ORDER BY cause";

  /** The description is the kind. */
  private static final String PASSED_OVER =
      OWN
          + """
          SELECT flow_id, seq, kind FROM own, effect
          WHERE position > CAST(? AS bigint) AND position <= fed AND voided_to IS NULL
          AND NOT EXISTS (SELECT 1 FROM subscription_cursor AS handled
            WHERE handled.subscription = own.id AND handled.flow_id = effect.flow_id AND handled.seq >= effect.seq)
          AND NOT EXISTS (SELECT 1 FROM subscription_event AS queued
            WHERE queued.subscription = own.id AND queued.flow_id = effect.flow_id AND queued.seq = effect.seq)
          AND NOT EXISTS (SELECT 1 FROM act
            WHERE act.act = 'skip' AND act.subscription = ? AND act.flow_id = effect.flow_id AND act.seq = effect.seq)
          """;

  /** With {@code from: now}, a flow's events before it was first met reach no subscription. */
  private static final String AFTER_FLOW_START =
      "AND seq > coalesce((SELECT seq FROM flow_start WHERE flow_start.flow_id = effect.flow_id), 0)";

  private record Finding(FlowSeq place, String text) {
    static Finding read(Row row) {
      return new Finding(FlowSeq.of(row), row.text(3));
    }
  }

  /**
   * Checks the subscriptions that {@code first} defines.
   *
   * @param first the first source's database, frozen no earlier than {@code source}, so that a
   *     subscription that it lists was not being purged
   */
  static void run(FrozenDatabase first, FrozenDatabase source, Report report) {
    for (var subscription : StoredSubscription.readAll(first)) {
      new SubscriptionCheck(source, subscription, report).run();
    }
  }

  /** Where the definitions are, if this database has subscriptions and is a further source's. */
  static Optional<Storage> definitionsElsewhere(Storage storage, FrozenDatabase source) {
    var key = Sources.nameOf(source).map(name -> name.replaceAll("[-_]", "[-_]")).orElse(SOURCE_ID);
    Storage first =
        switch (storage) {
          case Storage.LocalFile(var file) ->
              new Storage.LocalFile(Path.of(file.toString().replaceFirst("\\." + key + "$", "")));
          case Storage.Server(var url, var pools) ->
              new Storage.Server(url.replaceFirst("(currentSchema=[^&]*)_" + key, "$1"));
        };
    return Optional.of(first)
        .filter(other -> !other.equals(storage))
        .filter(ignored -> source.hasColumn("subscription_feed", "position"))
        .filter(ignored -> text(source, "SELECT subscription FROM subscription_feed").isPresent());
  }

  private void run() {
    boolean hasBases = BaseRow.isSupported(source);
    find(Kind.SUBSCRIPTION_UNLIKE_EFFECTS, FEED_PAST_EFFECTS);
    find(
        Kind.SUBSCRIPTION_UNLIKE_EFFECTS,
        ROWS_UNLIKE_EFFECTS + (hasBases ? AND_NO_CURSOR_BELOW_BASE : "") + " ORDER BY 1, 2");
    find(Kind.HANDLED_BUT_QUEUED, HANDLED_BUT_QUEUED);
    boolean hasAccounting = source.hasColumn("subscription_miss", "cause");
    find(Kind.STRANDED, STRANDED + (hasAccounting ? AND_NOT_REPLAYING : "") + " ORDER BY 1");
    if (hasAccounting) {
      warnOfMisses();
    }
    if (!subscription.isReadable()) {
      add(Kind.INVALID_SUBSCRIPTION, new FlowSeq("", 0), "its stored definition cannot be read");
    } else if (subscription.isUnchanged()) {
      findMissing();
    }
  }

  private void find(Kind kind, String sql) {
    Ledger.forEach(
        source.rows(sql, Finding::read, Long.toString(subscription.id())),
        found -> add(kind, found.place, found.text));
  }

  /** A recorded miss is no inconsistency. */
  private void warnOfMisses() {
    Ledger.forEach(
        source.rows(
            MISSED,
            row ->
                "subscription %s has missed up to %d events in %s (%s); see docs/operate/missed-events.md"
                    .formatted(subscription.name(), row.integer(1), source.name(), row.text(2)),
            Long.toString(subscription.id())),
        report::warn);
  }

  private void findMissing() {
    var identity = text(source, "SELECT id FROM identity").orElse("");
    var start = Long.toString(subscription.starts().path(identity).asLong());
    var id = Long.toString(subscription.id());
    var sql =
        PASSED_OVER
            + (source.hasColumn("flow_start", "seq") ? AFTER_FLOW_START : "")
            + " ORDER BY position";
    Ledger.forEach(
        source.rows(sql, Finding::read, id, start, subscription.name()),
        found -> {
          if (subscription.matches(found.text)) {
            var what = "this %s event is not queued, handled or skipped".formatted(found.text);
            add(Kind.MISSING_FROM_SUBSCRIPTION, found.place, what);
          }
        });
  }

  private void add(Kind kind, FlowSeq place, String what) {
    report.add(kind, subscription.name() + (place.flow().isEmpty() ? "" : " " + place), what);
  }
}
