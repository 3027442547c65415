package dev.inorder.check;

import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.service.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks the databases of a service whose consumer is not the other end of its producer. A source
 * is compared with the producer only if it has that producer's ID, and is otherwise checked alone.
 */
public final class ServiceCheck {
  private static final String HAS_ONLY_READERS =
      "SELECT name FROM reader WHERE NOT EXISTS (SELECT 1 FROM outbox WHERE accepted = 1)";

  private ServiceCheck() {}

  /** Whether the producer is known to have no relay, which its database does not record. */
  public enum Relay {
    OFF,
    UNKNOWN
  }

  /**
   * One producer, one source, or the two compared.
   *
   * @param key the source's name or ID; empty for the producer, and for a first source without an
   *     ID
   */
  public record CheckedPart(
      Optional<Storage> producer, Optional<Storage> source, Optional<String> key, Report report) {}

  private record Source(Storage storage, Optional<String> key, Optional<SourceId> id) {
    boolean isCalled(String wanted) {
      return key.equals(Optional.of(wanted))
          || (id.isPresent() && id.equals(SourceId.parse(wanted)));
    }
  }

  /** Whether two databases are the ends of one relay, for {@link LedgerCheck#of} to compare. */
  public static boolean isPipe(Storage producerDb, Storage consumerDb) {
    try (var producer = LedgerCheck.freeze(producerDb, ProducerRows.APPLICATION_ID, Map.of());
        var first = LedgerCheck.freeze(consumerDb, ConsumerRows.APPLICATION_ID, Map.of())) {
      return isPipe(producer, first);
    }
  }

  static boolean isPipe(FrozenDatabase producer, FrozenDatabase first) {
    try {
      return Sources.names(first).isEmpty()
          && !ReaderState.isReader(first)
          && !(producer.hasColumn("reader", "name")
              && Sources.text(producer, HAS_ONLY_READERS).isPresent());
    } catch (DatabaseUnusable e) {
      // The comparison reports the damage.
      return true;
    }
  }

  /** Checks the producer and every source. */
  public static List<CheckedPart> all(Optional<Storage> producerDb, Optional<Storage> consumerDb) {
    var id = producerDb.flatMap(ServiceCheck::idOf);
    var parts =
        new ArrayList<>(
            consumerDb.map(ServiceCheck::sources).orElse(List.of()).stream()
                .map(source ->
                    check(
                        producerDb.filter(ignored -> id.isPresent() && id.equals(source.id)),
                        source))
                .toList());
    producerDb
        .filter(ignored -> parts.stream().allMatch(part -> part.producer.isEmpty()))
        .ifPresent(alone ->
            parts.addFirst(
                new CheckedPart(
                    producerDb, Optional.empty(), Optional.empty(), checkAlone(alone))));
    return parts;
  }

  /**
   * Checks one source.
   *
   * @throws DatabaseUnusable if the consumer has none with this name or ID
   */
  public static CheckedPart one(Optional<Storage> producerDb, Storage consumerDb, String key) {
    var sources = sources(consumerDb);
    var source =
        sources.stream()
            .filter(each -> each.isCalled(key))
            .findFirst()
            .orElseThrow(() ->
                new DatabaseUnusable(
                    "%s has no source %s; its sources are %s"
                        .formatted(
                            consumerDb,
                            key,
                            sources.stream().flatMap(each -> each.key.stream()).toList())));
    return check(
        producerDb.filter(each -> source.id.isPresent() && source.id.equals(idOf(each))), source);
  }

  private static Report checkAlone(Storage producerDb) {
    var report = LedgerCheck.ofProducer(producerDb);
    if (report.counted(Report.Count.ACCEPTED) > 0) {
      report.warn(
          "the events that a relay delivered are not verified: this consumer has no source for the producer");
    }
    return report;
  }

  private static CheckedPart check(Optional<Storage> producerDb, Source source) {
    Report report;
    try {
      report =
          producerDb
              .map(each -> LedgerCheck.of(each, source.storage, List.of()))
              .orElseGet(() -> LedgerCheck.ofSource(source.storage));
    } catch (DatabaseUnusable e) {
      if (producerDb.isPresent() || source.key.isEmpty()) {
        throw e;
      }
      report = new Report();
      report.add(Fault.Kind.MISSING_SOURCE, source.key.get(), String.valueOf(e.getMessage()));
    }
    return new CheckedPart(producerDb, Optional.of(source.storage), source.key, report);
  }

  private static Optional<SourceId> idOf(Storage producerDb) {
    try (var producer = LedgerCheck.freeze(producerDb, ProducerRows.APPLICATION_ID, Map.of())) {
      return Sources.idOf(producer);
    }
  }

  private static List<Source> sources(Storage consumerDb) {
    try (var first = LedgerCheck.freeze(consumerDb, ConsumerRows.APPLICATION_ID, Map.of())) {
      var id = Sources.sourceOf(first);
      var sources = new ArrayList<>(List.of(new Source(consumerDb, id.map(SourceId::value), id)));
      for (var key : Sources.beside(consumerDb, first)) {
        var storage = Sources.storage(consumerDb, first, key);
        sources.add(new Source(storage, Optional.of(key), Sources.sourceOf(key, () -> storage)));
      }
      return sources;
    }
  }
}
