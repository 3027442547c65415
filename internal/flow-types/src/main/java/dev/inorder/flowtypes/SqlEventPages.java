package dev.inorder.flowtypes;

import dev.inorder.event.FlowId;
import dev.inorder.event.StoredBody;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads a page of events from an outbox or an inbox and its archive tables.
 *
 * @param columns those of the view {@code archived}, which {@code reader} takes
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record SqlEventPages<T extends StoredBody>(
    String ledger, String columns, Row.Reader<T> reader) {
  /** The seq takes the place of the position in these keys. */
  private static final String BY_SEQ =
      """
      SELECT seq, event_id, octet_length(body) FROM builtin_archived WHERE flow_id = ?1 AND seq > ?2
      UNION ALL SELECT * FROM (
        SELECT seq, event_id, octet_length(body) FROM typed_archive
        WHERE flow_id = ?1 AND seq > ?2 ORDER BY seq LIMIT (SELECT ?3)
      ) AS typed
      UNION ALL SELECT * FROM (
        SELECT seq, event_id, octet_length(body) FROM %s
        WHERE flow_id = ?1 AND seq > ?2 ORDER BY seq LIMIT (SELECT ?3)
      ) AS live\
      """;

  private static final String ENTRIES =
      """
      SELECT %s FROM %s WHERE event_id IN (?1)
      UNION ALL SELECT * FROM typed_archived WHERE event_id IN (?1)
      UNION ALL SELECT * FROM builtin_archived WHERE flow_id = ?2 AND event_id IN (?1)\
      """;

  /** The events of the first keys, in no particular order. */
  public List<T> load(Snapshot view, List<PageKey> keys, Optional<FlowId> flow, int limit) {
    var ids = PageKey.firstIds(keys, limit);
    return view
        .list(ENTRIES.formatted(columns, ledger), reader, ids, flow.map(FlowId::value).orElse(""))
        .stream()
        // Another flow may have reused the id of an archived built-in event.
        .filter(entry -> flow.map(entry.flowId()::equals).orElse(true))
        .toList();
  }

  public List<T> listBySeq(Snapshot view, FlowId flow, long afterSeq, int limit) {
    var keys = view.list(BY_SEQ.formatted(ledger), PageKey::read, flow.value(), afterSeq, limit);
    return load(view, keys, Optional.of(flow), limit).stream()
        .sorted(Comparator.comparingLong(StoredBody::seq))
        .toList();
  }

  /**
   * An event's position, id and size. A page is chosen from these before any body is read, because
   * the PostgreSQL driver buffers a whole result.
   */
  public record PageKey(long position, String eventId, long bytes) {
    public static PageKey read(Row row) {
      return new PageKey(row.integer(1), row.text(2), row.integer(3));
    }

    /** The event ids of the first keys by position, within a limit and a {@link ByteBudget}. */
    public static List<String> firstIds(List<PageKey> keys, int limit) {
      var first = keys.stream().sorted(Comparator.comparingLong(PageKey::position)).limit(limit);
      return new ByteBudget()
          .take(first.toList(), PageKey::bytes).stream().map(PageKey::eventId).toList();
    }
  }
}
