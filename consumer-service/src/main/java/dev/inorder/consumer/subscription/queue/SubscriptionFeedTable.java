package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.event.Digest;
import dev.inorder.event.Kind;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The table {@code subscription_feed}: how far each subscription has read the effects. */
final class SubscriptionFeedTable {

  /**
   * While any long transaction is open, PostgreSQL keeps a dead version of this row for each
   * update. Reading the index backwards finds the live one without visiting them all. With an
   * equality, PostgreSQL would ignore the order.
   */
  private static final String OWN_ROW =
      " FROM subscription_feed WHERE subscription BETWEEN ?1 AND ?1 ORDER BY subscription DESC LIMIT 1";

  private static final String IS_OWN_ROW = "ctid = (SELECT ctid" + OWN_ROW + ")";

  private static final String FIND =
      "SELECT position, incarnation, (SELECT coalesce(max(position), 0) FROM effect) AS last_effect, kinds, has_work, queued"
          + OWN_ROW;

  private static final String FIND_IF_EMPTY =
      "SELECT * FROM ("
          + FIND
          + ") AS own WHERE (SELECT 1 FROM subscription_event WHERE subscription = ?1 ORDER BY flow_id LIMIT 1) IS NULL";
  private static final Sql LOCK = new Sql(FIND, FIND + " FOR UPDATE");

  /** A restored database can end before the subscription's start. */
  private static final String CREATE =
      """
      INSERT INTO subscription_feed (subscription, position, incarnation)
      VALUES (?1, (SELECT coalesce(max(position), 0) FROM effect WHERE position <= ?2), ?3)
      ON CONFLICT DO NOTHING\
      """;

  /** The transaction has locked the row, so its address cannot change. */
  private static final Sql MOVE =
      Sql.on(
          "UPDATE subscription_feed SET position = ?2, queued = queued + ?3 WHERE %s",
          "subscription = ?1", IS_OWN_ROW);

  private static final String SET_KINDS =
      "UPDATE subscription_feed SET kinds = ?, subscription_name = ?, named_at = coalesce(named_at, ?), has_work = 1 WHERE subscription = ?";
  private static final String SET_HAS_WORK =
      "UPDATE subscription_feed SET has_work = ? WHERE subscription = ?";
  private static final String SET_ACKNOWLEDGED =
      "UPDATE subscription_feed SET acknowledged_to = ? WHERE subscription = ?";
  private static final String ACKNOWLEDGED =
      "SELECT acknowledged_to FROM subscription_feed WHERE subscription = ?";
  private static final String SET_INCARNATION =
      "UPDATE subscription_feed SET incarnation = ? WHERE subscription = ?";

  /** Whether a row of {@code effect} can reach a subscription. */
  static final String IS_HANDED_ON =
      "voided_to IS NULL AND seq > coalesce((SELECT seq FROM flow_start WHERE flow_start.flow_id = effect.flow_id), 0)";

  /**
   * Queues the ?3 effects that this transaction has written. It leaves them to the subscription's
   * runner if that is busy or has other work, after a restore, and in these cases:
   *
   * <ul>
   *   <li>They do not directly follow the subscription's position, so another effect could be
   *       skipped.
   *   <li>A subscription has changed since ?6, so a kind that was just added could be passed over.
   * </ul>
   */
  private static final String FOLLOW =
      """
      WITH moved AS (
        UPDATE subscription_feed SET position = position + ?3, queued = queued + ?7 WHERE ctid = (
          SELECT ctid FROM subscription_feed
          WHERE %s AND incarnation = ?2 AND kinds = ?5 AND has_work = 0 AND position + ?3 = (SELECT max(position) FROM effect)
          AND (%%s) = ?6
          FOR UPDATE SKIP LOCKED
        ) RETURNING position - ?3 AS after
      ), %s
      SELECT EXISTS (SELECT FROM given) FROM moved\
      """
          .formatted(
              IS_OWN_ROW,
              SubscriptionEventTable.ADDING.formatted(
                  """
                  SELECT ?1::bigint AS own, flow_id AS id, seq, position
                  FROM (SELECT * FROM effect WHERE position > (SELECT after FROM moved) ORDER BY position OFFSET 0) AS effect
                  WHERE kind = ANY (?4::text[]) AND %s\
                  """
                      .formatted(IS_HANDED_ON)));

  private static final String IDS = "SELECT subscription FROM subscription_feed";
  private static final String DELETE = "DELETE FROM subscription_feed WHERE subscription = ?";
  private static final String DELETE_BOUNDS =
      "DELETE FROM subscription_bound WHERE subscription = ?";

  private SubscriptionFeedTable() {}

  /**
   * How far a subscription has read the effects.
   *
   * @param stamp see {@link QueueRule}
   * @param end the position of the last effect
   * @param hasWork whether a replay or a change of its kinds is unfinished
   */
  record ReadPosition(
      long position, String stamp, long end, String kinds, boolean hasWork, long queued) {
    static ReadPosition read(Row row) {
      return new ReadPosition(
          row.integer("position"),
          row.text("incarnation"),
          row.integer("last_effect"),
          row.optionalText("kinds").orElse(""),
          row.flag("has_work"),
          row.integer("queued"));
    }

    boolean hasKindsOf(Definition definition) {
      return kinds.equals(digest(definition));
    }

    /** Whether the definition alone decides on the next events. */
    boolean isPlain(Definition definition) {
      return !hasWork && hasKindsOf(definition);
    }

    boolean isCaughtUp(Definition definition) {
      return position >= end && isPlain(definition);
    }
  }

  static Optional<ReadPosition> peek(Database database, long id) {
    return database.peek(FIND, ReadPosition::read, id);
  }

  /** Nothing while an event is queued. */
  static Optional<ReadPosition> peekIfEmpty(Database database, long id) {
    return database.peek(FIND_IF_EMPTY, ReadPosition::read, id);
  }

  static Optional<ReadPosition> find(Snapshot view, long id) {
    return view.find(FIND, ReadPosition::read, id);
  }

  /** The position up to which it has read the effects, which is its start until it has a row. */
  static long position(Snapshot view, long id, long start) {
    return find(view, id).map(ReadPosition::position).orElse(start);
  }

  /** Creates the row if it is missing. Every replica locks it before it changes the queue. */
  static ReadPosition lock(Transaction tx, long id, long start, String stamp) {
    return tx.find(LOCK.in(tx), ReadPosition::read, id)
        .orElseGet(() -> {
          // Retention must either see this row or finish first, or it could delete a queued event.
          tx.lock("deletion");
          tx.change(CREATE, id, start, stamp);
          return tx.find(LOCK.in(tx), ReadPosition::read, id).orElseThrow();
        });
  }

  /** Locks the row, or else keeps {@link #lock} from creating it until the transaction ends. */
  static void lockOrReserve(Transaction tx, long id) {
    if (tx.find(LOCK.in(tx), ReadPosition::read, id).isEmpty()) {
      tx.lock("deletion");
    }
  }

  /** Moves past effects on which {@link SubscriptionGate} has decided. */
  static void move(Transaction tx, long id, long position, int queued) {
    tx.defer(MOVE.in(tx), id, position, queued);
  }

  /** Records a definition. The name, which may be empty, identifies it if a restore loses it. */
  static void setKinds(Transaction tx, long id, Definition definition, String name, Instant now) {
    tx.defer(SET_KINDS, digest(definition), name, now.toEpochMilli(), id);
  }

  static void setHasWork(Transaction tx, long id, boolean hasWork) {
    tx.defer(SET_HAS_WORK, hasWork, id);
  }

  static void setAcknowledgedTo(Transaction tx, long id, Instant time) {
    tx.defer(SET_ACKNOWLEDGED, time.toEpochMilli(), id);
  }

  static Optional<Instant> acknowledgedTo(Snapshot view, long id) {
    return view.one(ACKNOWLEDGED, row -> row.time(1), id);
  }

  /**
   * The result has a row if the subscription had caught up. Nothing can be missed here, because
   * bases and erasures never take the fast path.
   */
  static Supplier<List<QueueStore.CaughtUp>> follow(
      Transaction tx,
      Subscription subscription,
      SubscriptionStore.Listed listed,
      String stamp,
      List<Effect> effects) {
    var kinds =
        effects.stream()
            .map(Effect::kind)
            .distinct()
            .filter(kind -> subscription.definition().matches(kind.value()))
            .toList();
    return tx.listLater(
        FOLLOW.replace("%s", listed.lastChangeQuery()),
        row -> new QueueStore.CaughtUp(subscription, row.flag(1)),
        subscription.id(),
        stamp,
        effects.size(),
        TextArray.of(kinds, Kind::value),
        digest(subscription.definition()),
        listed.lastChange(),
        effects.stream().filter(each -> kinds.contains(each.kind())).count());
  }

  /** Waits for whoever is queueing, and keeps others from it. */
  static void lockIfPresent(Transaction tx, long id) {
    tx.exists(LOCK.in(tx), id);
  }

  static void setStamp(Transaction tx, long id, String stamp) {
    tx.changeOne(SET_INCARNATION, stamp, id);
  }

  static List<Long> ids(Snapshot view) {
    return view.list(IDS, row -> row.integer(1));
  }

  static void delete(Transaction tx, long id) {
    tx.defer(DELETE, id);
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.defer(DELETE_BOUNDS, id);
    }
  }

  /** The name is included so that a rename, which keeps the row, is recorded like new kinds. */
  private static String digest(Definition definition) {
    return Digest.of(definition.name() + " " + String.join(" ", definition.kinds())).value();
  }
}
