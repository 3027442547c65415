package dev.inorder.flowtypes;

import dev.inorder.event.Event;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.event.StoredBody;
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
  private static final long NEWEST_POSITIONS = 1_000_000;
  private static final long POSITIONS_PER_READ = 5_000;
  private static final long BYTES_PER_READ = 2 << 20;

  private static final String NEWEST = "SELECT coalesce(max(position), 0) FROM %s";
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
      long newest =
          database.read(view -> view.one(NEWEST.formatted(ledger), row -> row.integer(1)));
      for (long to = newest;
          to > Math.max(0, newest - NEWEST_POSITIONS);
          to -= POSITIONS_PER_READ) {
        for (var range : split(new Range(to - POSITIONS_PER_READ + 1, to), ofKind)) {
          var found =
              read("body", range, ofKind, row -> row.text(2)).stream()
                  .flatMap(body -> violation(body, stored, next).stream())
                  .findFirst();
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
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
