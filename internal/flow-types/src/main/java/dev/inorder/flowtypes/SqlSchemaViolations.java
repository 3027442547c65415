package dev.inorder.flowtypes;

import dev.inorder.event.Event;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.event.StoredBody;
import dev.inorder.kit.service.Loop;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.types.FlowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds stored events that a changed schema would reject. An added optional property can do that,
 * because a schema that did not list the property allowed any value under its name.
 *
 * @param ledger the outbox or the inbox
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
record SqlSchemaViolations(Database database, String ledger) {
  private static final long NEWEST_EVENTS = 1_000_000;
  private static final long EVENTS_PER_READ = 5_000;
  private static final long BYTES_PER_READ = 2 << 20;

  /** The positions of the last ?2 events up to ?1. A sequence may have skipped any number. */
  private static final String PAGE =
      """
      SELECT min(position), max(position) FROM (
        SELECT position FROM (SELECT position FROM %s WHERE position <= ?1 ORDER BY position DESC LIMIT ?2) AS live
        UNION ALL
        SELECT position FROM (SELECT position FROM typed_archive WHERE position <= ?1 ORDER BY position DESC LIMIT ?2) AS old
        ORDER BY position DESC LIMIT ?2
      ) AS page HAVING count(*) > 0\
      """;

  private static final String IN_RANGE =
      """
      SELECT position, %1$s FROM %2$s WHERE position BETWEEN ?1 AND ?2 AND body LIKE ?3
      UNION ALL
      SELECT position, %1$s FROM typed_archive WHERE position BETWEEN ?1 AND ?2 AND body LIKE ?3
      ORDER BY position\
      """;

  /** An event that one definition accepts and the next does not. */
  record Violation(Kind kind, int version, String detail) {}

  private record Range(long from, long to) {}

  Optional<Violation> first(FlowType stored, FlowType next) {
    for (var kind : next.changedSchemasSince(stored)) {
      var ofKind = "%\"kind\":\"" + kind.value() + "\"%";
      var page = page(Long.MAX_VALUE);
      for (long seen = 0; seen < NEWEST_EVENTS && page.isPresent(); seen += EVENTS_PER_READ) {
        for (var range : split(page.get(), ofKind)) {
          var found =
              read("body", range, ofKind, row -> row.text(2)).stream()
                  .flatMap(body -> violation(body, stored, next).stream())
                  .findFirst();
          if (found.isPresent()) {
            return found;
          }
        }
        page = page(page.get().from - 1);
      }
    }
    return Optional.empty();
  }

  private Optional<Range> page(long last) {
    return database.read(view ->
        view.find(
            PAGE.formatted(ledger),
            row -> new Range(row.integer(1), row.integer(2)),
            last,
            EVENTS_PER_READ));
  }

  /** Ranges whose bodies fit in memory. */
  private List<Range> split(Range whole, String ofKind) {
    List<Range> ranges = new ArrayList<>();
    long bytes = BYTES_PER_READ;
    for (var size :
        read(
            "octet_length(body)",
            whole,
            ofKind,
            row -> Map.entry(row.integer(1), row.integer(2)))) {
      boolean isFull = bytes >= BYTES_PER_READ;
      ranges.add(new Range(isFull ? size.getKey() : ranges.removeLast().from, size.getKey()));
      bytes = (isFull ? 0 : bytes) + size.getValue();
    }
    return ranges;
  }

  private <T> List<T> read(String column, Range range, String ofKind, Row.Reader<T> reader) {
    Loop.endStepIfClosed();
    return database.read(view ->
        view.list(IN_RANGE.formatted(column, ledger), reader, range.from, range.to, ofKind));
  }

  private static Optional<Violation> violation(String body, FlowType stored, FlowType next) {
    return StoredBody.parse(body)
        .filter(event -> event.kind().type().equals(Optional.of(next.name())))
        .flatMap(event ->
            fault(next, event)
                .filter(ignored -> fault(stored, event).isEmpty())
                .map(fault ->
                    new Violation(
                        event.kind(),
                        event.schema(),
                        "schema %d of event %s would reject the stored event %s of flow %s, whose %s %s"
                            .formatted(
                                event.schema(),
                                event.kind().name(),
                                event.eventId().value(),
                                event.flowId().value(),
                                fault.pointer(),
                                fault.detail()))));
  }

  private static Optional<Fault> fault(FlowType type, Event event) {
    return type.validate(event.kind(), event.schema(), event.data()).faults().stream().findFirst();
  }
}
