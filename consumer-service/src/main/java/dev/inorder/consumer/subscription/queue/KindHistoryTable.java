package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.queue.KindHistory.Span;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table {@code subscription_kind}. Its writers hold the subscription's row in {@code
 * subscription_feed}.
 */
public final class KindHistoryTable {
  private static final String LIST =
      "SELECT kind, after_position, last_position FROM subscription_kind WHERE subscription = ? AND is_absence = ?";
  private static final String ADD =
      "INSERT INTO subscription_kind (subscription, is_absence, kind, after_position, last_position) VALUES (?, ?, ?, ?, ?)";
  private static final String DELETE = "DELETE FROM subscription_kind WHERE subscription = ?";

  private static final String SUBSCRIPTIONS =
      "SELECT DISTINCT subscription FROM subscription_kind ORDER BY subscription";

  private KindHistoryTable() {}

  /** Accounts for the kinds that were added between a rollback and its discovery. */
  public static void rollBackTo(Transaction tx, long position) {
    for (long id : tx.list(SUBSCRIPTIONS, row -> row.integer(1))) {
      rollBackTo(tx, id, position);
    }
  }

  static void rollBackTo(Transaction tx, long id, long position) {
    SubscriptionFeedTable.lockOrReserve(tx, id);
    SubscriptionFeedTable.setHasWork(tx, id, true);
    put(tx, id, find(tx, id).rolledBackTo(position));
  }

  static KindHistory find(Snapshot view, long id) {
    Row.Reader<Span> span = row -> new Span(row.text(1), row.integer(2), row.integer(3));
    return new KindHistory(view.list(LIST, span, id, false), view.list(LIST, span, id, true));
  }

  static void put(Transaction tx, long id, KindHistory history) {
    delete(tx, id);
    tx.changeEach(
        ADD,
        Stream.concat(rows(id, 0, history.accounted()), rows(id, 1, history.absences())).toList());
  }

  static void delete(Transaction tx, long id) {
    tx.defer(DELETE, id);
  }

  private static Stream<List<?>> rows(long id, int isAbsence, List<Span> spans) {
    return spans.stream()
        .map(span -> List.of(id, isAbsence, span.kind(), span.after(), span.last()));
  }
}
