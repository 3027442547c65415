package dev.inorder.producer.relay;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.store.AheadTable;
import dev.inorder.producer.store.ConsumerPositionTable;
import dev.inorder.producer.store.DivergedTable;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.StallTable;
import dev.inorder.producer.store.UnhandledTable;
import dev.inorder.producer.store.VoidedTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Stores the progress that relays bring back from the consumer. */
public record ProgressStore(Database database) {
  private static final Duration COMPARISON_INTERVAL = Duration.ofSeconds(5);

  /**
   * Takes back all that the consumer ever told. Voids stay, in doubt: a restored consumer may apply
   * an event before its void is redelivered.
   */
  private static final List<String> FORGET =
      List.of(
          "DELETE FROM ahead",
          "UPDATE voided SET known = 0",
          "DELETE FROM stall",
          "DELETE FROM unhandled",
          "DELETE FROM diverged");

  private static final Sql FORGET_APPLIED =
      new Sql(
          "UPDATE flow SET applied = 0, applied_at = NULL WHERE applied > 0",
          "DELETE FROM flow_applied");

  public Position position() {
    return database.read(ProgressStore::position);
  }

  /** The text from which the consumer can tell that it was rolled back (decision 0049). */
  String bookmark() {
    return database.read(ConsumerPositionTable::bookmark);
  }

  /**
   * Stores the changes after {@link #position()}. Changes after another position are ignored,
   * because another relay was faster or slower.
   *
   * <p>A consumer that waits for an event that it had accepted has lost it, so that event and some
   * later ones are sent again. A consumer that was emptied or restored first reports all its
   * progress. Everything that it has not applied is then sent again, some flows at a time.
   */
  public StoredProgress keep(String after, ConsumerChanges changes, Instant now) {
    return database.write(tx -> {
      var position = position(tx);
      return position.text().equals(after)
          ? keep(tx, changes, now)
          : new StoredProgress(
              position, ConsumerChanges.none(position.text()), Set.of(), 0, Set.of(), false);
    });
  }

  /**
   * Compares some flows in which the producer has caught up with a consumer that was ahead. The
   * consumer reports no progress for their events, and may have dropped them as duplicates of
   * deleted ones.
   *
   * @return how long to wait before the next call
   */
  public Duration compareReached(Instant now, Consumer<Set<FlowId>> diverged) {
    if (database.poll(AheadTable::reached, ignored -> false).isEmpty()) {
      return COMPARISON_INTERVAL;
    }
    diverged.accept(
        database.write(tx -> {
          var reached = new HashMap<>(AheadTable.reached(tx));
          reached.keySet().forEach(flow -> AheadTable.forgetHistory(tx, flow));
          // A match at this seq must not clear a divergence at a later one.
          reached.keySet().removeIf(flow -> DivergedTable.find(tx, flow).isPresent());
          return DivergedTable.compare(tx, reached, now);
        }));
    return Duration.ZERO;
  }

  private static Position position(Snapshot view) {
    return new Position(
        ConsumerPositionTable.position(view), ConsumerPositionTable.refillAfter(view).isPresent());
  }

  private static StoredProgress keep(Transaction tx, ConsumerChanges changes, Instant now) {
    // First, so that another relay with the same changes waits here, and not for half of the flows.
    ConsumerPositionTable.move(tx, changes.next(), changes.bookmark());
    if (changes.fromStart()) {
      // A deletion under way would store in its bases what is taken back here.
      DeletionTable.exclude(tx);
      tx.change(FORGET_APPLIED.in(tx));
      FlowBaseTable.forgetApplied(tx);
      FORGET.forEach(tx::change);
      ConsumerPositionTable.beginAnew(tx);
    }
    boolean isResendingProgress = ConsumerPositionTable.isResendingProgress(tx);
    if (isResendingProgress && !changes.hasMore()) {
      ConsumerPositionTable.endRetelling(tx);
    }
    var ahead = apply(tx, changes.lastApplied(), now);
    changes
        .applied()
        .forEach((flow, applied) -> {
          if (ahead.contains(flow)) {
            AheadTable.keepHistory(tx, flow, applied);
          }
        });
    var diverged = DivergedTable.compare(tx, changes.applied(), now);
    var refill = new SqlRefill(tx);
    changes
        .stalls()
        .forEach((flow, stall) -> {
          apply(tx, Map.of(flow, stall.seq() - 1), now);
          StallTable.keep(tx, flow, resendIfLost(refill, flow, stall));
        });
    changes.unhandled().ifPresent(flows -> UnhandledTable.replace(tx, flows));
    changes.interventions().forEach(each -> follow(tx, each, refill));
    ConsumerPositionTable.refillAfter(tx).ifPresent(refill::continueAfter);
    return new StoredProgress(
        position(tx), changes, refill.flows(), refill.events(), diverged, isResendingProgress);
  }

  private static void follow(
      Transaction tx, ConsumerChanges.Intervened intervened, SqlRefill refill) {
    switch (intervened.action()) {
      case VOID -> VoidedTable.add(tx, intervened);
      case EVICT -> refill.replace(intervened);
    }
    if (!intervened.isStalled()) {
      StallTable.end(tx, Map.of(intervened.flow(), Long.MAX_VALUE));
    }
  }

  /**
   * Notes how far flows are applied, ends their earlier stalls, and returns those that may be
   * ahead.
   */
  private static Set<FlowId> apply(Transaction tx, Map<FlowId, Long> last, Instant now) {
    var ahead = FlowTable.apply(tx, last, now);
    ahead.forEach((flow, seq) -> AheadTable.keep(tx, flow, seq));
    StallTable.end(tx, last);
    return ahead.keySet();
  }

  /**
   * A gap reported just before its event arrived looks like a loss. The event is then sent twice,
   * and the inbox recognises the duplicate.
   */
  private static Stall resendIfLost(SqlRefill refill, FlowId flow, Stall stall) {
    return stall instanceof Stall.Gap(long seq, var since, var isLost)
        ? new Stall.Gap(seq, since, refill.fillGap(flow, seq))
        : stall;
  }

  /**
   * The position up to which the consumer's changes are stored.
   *
   * @param text the consumer's own word for it; empty before the first
   * @param isRefilling whether {@link #keep} has more to do, also where nothing changed
   */
  public record Position(String text, boolean isRefilling) {}

  /**
   * The result of storing a page of progress.
   *
   * @param position where it stands now
   * @param changes those that are kept now; none where they were left out
   * @param lost the flows of which something is to be sent again
   * @param lostEvents how many events that are
   * @param diverged flows of which the consumer is found to have applied other steps
   * @param isResendingProgress whether the consumer has restarted its progress feed, and has only
   *     repeated itself so far
   */
  public record StoredProgress(
      Position position,
      ConsumerChanges changes,
      Set<FlowId> lost,
      int lostEvents,
      Set<FlowId> diverged,
      boolean isResendingProgress) {}
}
