package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.postgres.FrozenSchema;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Whether the three ledgers are in order: each flow's effects are exactly its committed steps so
 * far, in order, once; what is accepted is in the inbox; and nothing is there that was not
 * committed. Where events were deleted, a flow is checked from its base on.
 *
 * <p>The databases may be in use. No moment is common to both, so the producer's is looked at
 * twice: what it had as accepted before the consumer's moment must be in the inbox, and what is in
 * the inbox must be committed by the moment after.
 *
 * <p>The producer's marks belong to the relay's consumer. A reader is held to its own cursor
 * instead.
 */
public final class LedgerCheck {
  private LedgerCheck() {}

  /**
   * Checks a producer against the consumer's database for its source, which may be a reader's, and
   * what clients were answered.
   *
   * @param history of the answers that clients of this producer got; may be empty
   * @throws DatabaseUnusable if one of them cannot be read or is not what it should be
   */
  public static Report of(Storage producerDb, Storage consumerDb, List<Answered> history) {
    Optional<Storage> additional;
    try (var before = freeze(producerDb, ProducerRows.APPLICATION_ID, ProducerRows.LARGE_COLUMNS);
        var consumer = freeze(consumerDb, ConsumerRows.APPLICATION_ID, ConsumerRows.LARGE_COLUMNS);
        var after = before.later()) {
      additional = Sources.additional(before, consumerDb, consumer);
      if (additional.isEmpty()) {
        var report = compare(before, consumer, after);
        if (report.isCompared()) {
          Answered.check(history, after, report);
          SubscriptionCheck.definitionsElsewhere(consumerDb, consumer)
              .ifPresent(first -> checkSubscriptionsOf(first, consumer, report));
        }
        return report;
      }
    }
    return of(producerDb, additional.get(), history).of(additional.get());
  }

  /** Checks a producer's database alone. */
  public static Report ofProducer(Storage producerDb) {
    try (var producer =
        freeze(producerDb, ProducerRows.APPLICATION_ID, ProducerRows.LARGE_COLUMNS)) {
      return checkAlone(producer);
    }
  }

  /** Checks the database of one source alone. */
  public static Report ofSource(Storage sourceDb) {
    var report = new Report();
    try (var source = freeze(sourceDb, ConsumerRows.APPLICATION_ID, ConsumerRows.LARGE_COLUMNS)) {
      checkAlone(source, source, report);
      if (report.isCompared()) {
        checkLedgers(source, report);
        SubscriptionCheck.definitionsElsewhere(sourceDb, source)
            .ifPresent(first -> checkSubscriptionsOf(first, source, report));
      }
    }
    return report;
  }

  static Report checkAlone(FrozenDatabase producer) {
    var report = new Report();
    requireSound(producer, report);
    if (report.isInOrder()) {
      AuditCheck.run(producer, report);
      FeedCheck.run(producer, report);
      new Comparison(report, Optional.empty(), Optional.empty(), Optional.of(producer)).run();
    }
    return report;
  }

  /**
   * Checks a source's file, audit and subscriptions.
   *
   * @param first the first source's database, which has the subscriptions' definitions
   */
  static void checkAlone(FrozenDatabase first, FrozenDatabase source, Report report) {
    requireSound(source, report);
    if (report.count(Kind.DAMAGED_FILE) == 0) {
      AuditCheck.run(source, report);
      SubscriptionCheck.run(first, source, report);
    }
  }

  /** Compares a source's inbox, effects and projections with each other. */
  static void checkLedgers(FrozenDatabase source, Report report) {
    new Comparison(report, Optional.empty(), Optional.of(source), Optional.empty()).run();
  }

  private static void checkSubscriptionsOf(Storage firstDb, FrozenDatabase source, Report report) {
    FrozenDatabase first;
    try {
      first = freeze(firstDb, ConsumerRows.APPLICATION_ID, Map.of());
    } catch (DatabaseUnusable e) {
      report.warn("subscriptions are not verified without their definitions: " + e.getMessage());
      return;
    }
    try (first) {
      SubscriptionCheck.run(first, source, report);
    }
  }

  static FrozenDatabase freeze(Storage storage, int service, Map<String, String> largeColumns) {
    return switch (storage) {
      case Storage.LocalFile(var file) -> FrozenFile.open(file, service);
      case Storage.Server(var url, var pools) -> FrozenSchema.open(url, service, largeColumns);
    };
  }

  /**
   * Checks databases that are open.
   *
   * @param before the producer's, as it was before the consumer's moment
   * @param after the producer's, as it was after that
   */
  static Report compare(FrozenDatabase before, FrozenDatabase consumer, FrozenDatabase after) {
    var report = new Report();
    requireSound(after, report);
    requireSound(consumer, report);
    if (report.isInOrder()) {
      AuditCheck.run(after, report);
      AuditCheck.run(consumer, report);
      FeedCheck.run(after, report);
      if (!Sources.reportMismatch(after, consumer, report)) {
        new Comparison(report, Optional.of(before), Optional.of(consumer), Optional.of(after))
            .run();
      }
      SubscriptionCheck.run(consumer, consumer, report);
    }
    return report;
  }

  private static void requireSound(FrozenDatabase database, Report report) {
    database.warning().ifPresent(report::warn);
    var said = database.soundness();
    if (!said.equals("ok")) {
      report.add(Kind.DAMAGED_FILE, database.name(), said);
    }
  }

  /** Whether the entries of an audit are those that were written, with none changed or left out. */
  static final class AuditCheck {
    private static final String ENTRIES =
        "SELECT position, entry, digest FROM audit ORDER BY position";

    private AuditCheck() {}

    private record Entry(long position, String text, String digest) {}

    /** Tells of the first entry that does not follow on the one before. */
    static void run(FrozenDatabase database, Report report) {
      if (!database.hasColumn("audit", "digest")) {
        return;
      }
      try (var entries =
          database.rows(ENTRIES, row -> new Entry(row.integer(1), row.text(2), row.text(3)))) {
        var before = "";
        for (var next = entries.present(); next.isPresent(); next = entries.present()) {
          var entry = next.get();
          if (!AuditTable.chained(before, entry.text()).equals(entry.digest())) {
            report.add(
                Kind.BROKEN_AUDIT,
                database.name() + " " + entry.position(),
                "this entry, or one before it, was changed or removed: " + entry.text());
            return;
          }
          before = entry.digest();
          entries.next();
        }
      }
    }
  }

  /** What a client of the producer was answered, once and for all, about an event. */
  public sealed interface Answered {

    /** It is committed: {@code committed} or {@code existing}, with this event. */
    record Committed(EventId event, Digest digest) implements Answered {}

    /** It is refused, and was never committed in another answer. */
    record NeverCommitted(EventId event) implements Answered {}

    /**
     * Compares with what the producer has. A deleted event leaves no ID behind, so as many
     * committed events may be missing as the report counts as deleted.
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
        case NeverCommitted(var event) ->
            ProducerRows.body(producer, event.value())
                .ifPresent(body -> report.add(Kind.REFUSED_AND_KEPT, event.value(), body));
      }
    }
  }
}
