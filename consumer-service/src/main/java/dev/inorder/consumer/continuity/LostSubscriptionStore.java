package dev.inorder.consumer.continuity;

import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the subscriptions that a restore of the first database has removed while another source
 * kept their queues. If one is created again, it misses the events that it had not handled.
 */
public record LostSubscriptionStore(Database first, Database source, Instant now, LateReturn late) {
  private static final Logger LOG = LoggerFactory.getLogger(LostSubscriptionStore.class);

  private static final String QUEUES =
      "SELECT subscription, coalesce(subscription_name, ''), named_at FROM subscription_feed";

  private static final String DEFINED = "SELECT id FROM subscription";
  private static final String IS_DELETED = "SELECT 1 FROM deleted_subscription WHERE id = ?";

  /**
   * Whether a subscription of this name exists. If not, the loss is kept until one is created. A
   * row without a creation time predates the recording of misses, and does not count: it may be the
   * lost subscription, created again without them.
   */
  private static final String HAS_NAME =
      "SELECT 1 FROM subscription WHERE name = ? AND created_at IS NOT NULL";

  private static final String RETURNED =
      "SELECT id FROM subscription WHERE name = ? AND (created_at >= ? OR created_at IS NULL)";

  private static final String FINISHED =
      """
      SELECT min(position) FROM (
        SELECT position FROM subscription_feed WHERE subscription = ?1
        UNION ALL SELECT position - 1 FROM subscription_event WHERE subscription = ?1
        UNION ALL SELECT effect.position - 1 FROM subscription_miss AS miss
          JOIN effect ON effect.flow_id = miss.flow_id AND effect.seq = miss.last_seq WHERE subscription = ?1
      ) AS unfinished\
      """;

  /**
   * A subscription that is neither defined nor deleted.
   *
   * @param name empty for a temporary one, and for a queue that predates the recording of misses
   * @param existedAt a time between the backup and its restore, in milliseconds; 0 for such a queue
   * @param isOld whether it comes from {@code lost_subscription} instead of a remaining queue
   */
  public record Loss(long id, String name, long existedAt, boolean isOld) {}

  /**
   * Makes a subscription that has already begun miss the events between a position and its start.
   */
  public interface LateReturn {
    void missSince(Transaction tx, long id, long position);
  }

  /**
   * Returns the losses whose queues this source has, and those that it recorded earlier and whose
   * names are now defined again. The other sources are told of both, because they may have been
   * restored since and lost their own record.
   */
  public List<Loss> find() {
    var queues =
        source.read(view ->
            view.list(QUEUES, row -> new Loss(row.integer(1), row.text(2), row.integer(3), false)));
    var names = source.read(LostSubscriptionTable::awaited);
    return first.read(view -> {
      var defined = view.list(DEFINED, row -> row.integer(1));
      return Stream.concat(
              queues.stream().filter(queue -> !defined.contains(queue.id) && isLost(view, queue)),
              names.stream().filter(loss -> returnedAs(view, loss).isPresent()))
          .toList();
    });
  }

  /**
   * Records a loss at the position that the subscription had reached, and returns false if it is
   * known. If it is created again, it misses the events after that. A source without its queue may
   * have been restored too, so there the position is found by the time.
   */
  public boolean record(Loss loss) {
    if (source.read(view -> LostSubscriptionTable.has(view, loss.id))) {
      return false;
    }
    // A name that is defined was in the backup, or has already returned.
    boolean isAwaited =
        !loss.name.isEmpty() && !first.read(view -> view.exists(HAS_NAME, loss.name));
    var returned = first.read(view -> returnedAs(view, loss));
    return source.writeReadCommitted(tx -> {
      var added =
          position(tx, loss)
              .filter(position ->
                  (loss.isOld && returned.isPresent())
                      ? LostSubscriptionTable.addReturned(tx, loss, position, returned.get(), now)
                      : add(tx, loss, position, isAwaited));
      added.ifPresent(position -> returned.ifPresent(id -> late.missSince(tx, id, position)));
      return added.isPresent();
    });
  }

  private boolean add(Transaction tx, Loss loss, long position, boolean isAwaited) {
    if (!LostSubscriptionTable.add(tx, loss, position, isAwaited, now)) {
      return false;
    }
    LOG.warn(
        "the first database has lost {}, so {} counts as restored; create the subscription again to see what it has missed",
        loss.name.isEmpty() ? "a subscription" : "subscription " + loss.name,
        SourceTable.label(tx).map("source "::concat).orElse("its inbox"));
    return true;
  }

  /**
   * A queue without a time predates the record of deletions, so it counts as lost only if a restore
   * is known.
   */
  private boolean isLost(Snapshot view, Loss queue) {
    return !view.exists(IS_DELETED, queue.id)
        && (queue.existedAt > 0
            || RestoredTypeTable.subscriptionLostAfter(view, queue.id, now, now).isPresent());
  }

  private Optional<Long> returnedAs(Snapshot first, Loss loss) {
    long since = Elapsed.epochIfInFuture(Instant.ofEpochMilli(loss.existedAt), now).toEpochMilli();
    return first.find(RETURNED, row -> row.integer(1), loss.name, since);
  }

  private static Optional<Long> position(Snapshot source, Loss loss) {
    var finished = source.one(FINISHED, row -> row.optionalText(1).map(Long::valueOf), loss.id);
    return finished.isPresent() || loss.existedAt == 0
        ? finished
        : Optional.of(EffectTable.positionAt(source, loss.existedAt));
  }
}
