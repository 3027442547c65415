package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.postgres.FrozenSchema;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
}
