package dev.inorder.consumer.continuity;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.event.Event;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Whether the events of one transaction are from the producer's current epoch. */
public sealed interface SqlDelivery {
  static SqlDelivery check(Transaction tx, Provenance from) {
    return from.mark()
        .filter(mark -> MarkTable.latest(tx).filter(own -> own.epoch() > mark.epoch()).isPresent())
        .<SqlDelivery>map(mark ->
            new Superseded("the source's epoch %d has been superseded".formatted(mark.epoch())))
        .orElseGet(() -> new Current(tx, from, new LinkedHashMap<>()));
  }

  /** The producer has since been restored and resumed, so their seqs may have been reused. */
  record Superseded(String why) implements SqlDelivery {}

  /**
   * The events may be received.
   *
   * @param dropped those that have passed for duplicates of deleted ones, with their commit times
   */
  record Current(Transaction tx, Provenance from, Map<Event, Instant> dropped)
      implements SqlDelivery {
    /**
     * Whether an event is another one than the deleted event at its seq. If nothing shows that, the
     * caller drops it as a duplicate.
     */
    public boolean isSeqReused(Event event, EventContext context) {
      boolean isReused =
          from.conflictsBefore(event.eventId(), context)
              .filter(time -> DoubtfulDuplicateTable.wasCommittedBefore(tx, event, time))
              .isPresent();
      context
          .committedAt()
          .filter(ignored -> !isReused)
          .ifPresent(time -> dropped.put(event, time));
      return isReused;
    }

    /**
     * Records the dropped events that may have been no duplicates. It must precede the insert,
     * whose lock all other deliveries wait for until the commit.
     */
    public void recordDoubts(Instant now) {
      DoubtfulDuplicateTable.record(tx, dropped, now);
    }

    /** Records the high-water mark. */
    public void finish() {
      from.mark().ifPresent(mark -> MarkTable.keep(tx, mark));
    }
  }
}
