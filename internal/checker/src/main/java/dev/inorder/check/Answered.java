package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.storage.FrozenDatabase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a client of the producer was answered, once and for all, about an event. */
public sealed interface Answered {

  /** It is committed: {@code committed} or {@code existing}, with this event. */
  record Committed(EventId event, Digest digest) implements Answered {}

  /** It is refused, and was never committed in another answer. */
  record Refused(EventId event) implements Answered {}

  /**
   * Compares with what the producer has. A deleted event leaves no ID behind, so as many committed
   * events may be missing as the report counts as deleted.
   */
  static void check(List<Answered> history, FrozenDatabase producer, Report report) {
    long deleted = report.counted(Report.Count.DELETED_AT_PRODUCER);
    Set<EventId> missing = new HashSet<>();
    for (var answered : history) {
      if (deleted > 0
          && answered instanceof Committed(var event, var digest)
          && ProducerRows.body(producer, event.value()).isEmpty()) {
        missing.add(event);
      } else {
        answered.check(producer, report);
      }
    }
    if (missing.size() > deleted) {
      report.add(
          Kind.ANSWERED_AND_LOST,
          producer.name(),
          "%d committed events are not in the outbox, but only %d were deleted"
              .formatted(missing.size(), deleted));
    }
  }

  private void check(FrozenDatabase producer, Report report) {
    switch (this) {
      case Committed(var event, var digest) -> {
        var found = ProducerRows.body(producer, event.value()).map(Digest::of);
        if (!found.equals(Optional.of(digest))) {
          report.add(
              Kind.ANSWERED_AND_LOST,
              event.value(),
              "the response had %s, but the outbox has %s"
                  .formatted(digest, found.map(Digest::value).orElse("nothing")));
        }
      }
      case Refused(var event) ->
          ProducerRows.body(producer, event.value())
              .ifPresent(body -> report.add(Kind.REFUSED_AND_KEPT, event.value(), body));
    }
  }
}
