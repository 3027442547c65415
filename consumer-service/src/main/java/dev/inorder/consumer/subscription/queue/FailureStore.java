package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Lists, retries and skips the failing flows of one subscription in one source. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class FailureStore {
  /** The flows of one transaction, during which no new event is queued. */
  public static final int PAGE = 500;

  /** Only rows that are then changed may be locked, because any other lock counts as a rollback. */
  private static final String LOCK =
      """
      SELECT own.* FROM unnest(?2::text[], ?3::bigint[]) AS given (id, number), LATERAL (
        SELECT flow_id, seq FROM subscription_event WHERE subscription = ?1 AND flow_id = id AND seq = number FOR UPDATE %s
      ) AS own\
      """;

  private static final String RETRY =
      """
      UPDATE subscription_event SET retry_at = CASE WHEN retry_at IS NOT NULL THEN failed_at END
      WHERE subscription = ? AND flow_id = ? AND seq = ?\
      """;

  private final Database database;
  private final Subscription subscription;
  private final long start;
  private final InstantSource clock;
  private final Consumer<Transaction> lockQueue;

  FailureStore(
      Database database,
      Subscription subscription,
      long start,
      InstantSource clock,
      Consumer<Transaction> lockQueue) {
    this.database = database;
    this.subscription = subscription;
    this.start = start;
    this.clock = clock;
    this.lockQueue = lockQueue;
  }

  /**
   * What became of a page of failing flows.
   *
   * @param held the chosen flows that a worker was trying, and that were left alone
   * @param last empty if no page follows
   */
  public record Page(int changed, int held, Optional<FlowId> last) {}

  /** The failing flows in the order of their IDs. */
  public List<Failure> list(Optional<FlowId> after, int limit) {
    return database.read(view -> backlogs(view).failing(after, limit));
  }

  /**
   * Retries or skips a flow's failed event, and audits that. It waits for a worker that holds it.
   *
   * @param seq if given, the action applies only to this event
   * @return the event, or nothing if there is no such failed one
   */
  public Optional<Failure> actOnFlow(
      What what, FlowId flow, Optional<Long> seq, Intervention request) {
    return database.writeReadCommitted(tx -> {
      lockQueue.accept(tx);
      var failure =
          backlogs(tx).failure(flow).filter(found -> seq.orElse(found.seq()) == found.seq());
      if (failure.isEmpty() || request.isDryRun()) {
        return failure;
      }
      var events = lock(tx, List.of(failure.get()), "");
      if (events.isEmpty()) {
        return Optional.empty();
      }
      change(tx, what, events, request.by());
      var act =
          new OperatorActionTable.OnSubscription(
              what,
              subscription.id(),
              subscription.name(),
              Optional.of(events.getFirst()),
              request.by());
      if (what == What.SKIP) {
        OperatorActionTable.audit(tx, act, clock.instant());
      } else {
        OperatorActionTable.add(tx, act, clock.instant());
      }
      return failure;
    });
  }

  /**
   * Retries or skips the chosen ones of the next failing flows. The caller has audited that.
   *
   * @param startedAt a flow with a skip since then is not skipped again, in case a request is
   *     repeated
   */
  public Page actOnPage(
      What what,
      Optional<FlowId> after,
      Instant startedAt,
      UnaryOperator<List<Failure>> choose,
      Signature by) {
    return database.writeReadCommitted(tx -> {
      lockQueue.accept(tx);
      var page = backlogs(tx).failing(after, PAGE);
      Set<String> skipped =
          what == What.SKIP && !page.isEmpty()
              ? new SkipTable(subscription)
                  .flowsSince(
                      tx, page.stream().map(each -> each.flow().value()).toList(), startedAt)
              : Set.of();
      var chosen =
          choose.apply(
              page.stream().filter(each -> !skipped.contains(each.flow().value())).toList());
      List<FlowSeq> events = chosen.isEmpty() ? List.of() : lock(tx, chosen, "SKIP LOCKED");
      if (!events.isEmpty()) {
        change(tx, what, events, by);
      }
      return new Page(
          events.size(),
          chosen.size() - events.size(),
          page.size() < PAGE ? Optional.empty() : Optional.of(page.getLast().flow()));
    });
  }

  private List<FlowSeq> lock(Transaction tx, List<Failure> failures, String ifHeld) {
    if (tx.dialect() == Dialect.SQLITE) {
      return failures.stream().map(each -> new FlowSeq(each.flow(), each.seq())).toList();
    }
    return tx.list(
        LOCK.formatted(ifHeld),
        row -> new FlowSeq(new FlowId(row.text(1)), row.integer(2)),
        subscription.id(),
        TextArray.of(failures, each -> each.flow().value()),
        failures.stream().mapToLong(Failure::seq).toArray());
  }

  private void change(Transaction tx, What what, List<FlowSeq> events, Signature by) {
    var keys =
        events.stream()
            .map(each -> List.of(subscription.id(), each.flow().value(), each.seq()))
            .toList();
    if (what == What.RETRY) {
      tx.changeOneEach(RETRY, keys);
      return;
    }
    if (subscription.definition().destination().isEmpty()) {
      SubscriptionEventTable.lowerBound(tx, subscription.id());
    }
    new SkipTable(subscription).add(tx, events, by, clock.instant());
    tx.changeOneEach(SubscriptionEventTable.REMOVE, keys);
    tx.changeEach(SubscriptionEventTable.PROMOTE, keys);
  }

  private SqlBacklogs backlogs(Snapshot view) {
    return new SqlBacklogs(view, subscription, start);
  }
}
