package dev.inorder.producer.store;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.StoredBody;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * The committed event whose id a request uses. A large body is read only if the request is long
 * enough to be its retry, so a batch of small requests cannot load a thousand large events.
 *
 * @param event empty if the body was not read, or is damaged
 */
public record SqlRecordedEvent(
    EventId id, FlowId flow, long seq, long bytes, Optional<Event> event, boolean isDamaged) {
  /** The built-in archive first: since then another flow may have used the id. */
  private static final String FIND =
      """
      SELECT event_id, flow_id, seq, octet_length(body) AS bytes, body
      FROM builtin_archived WHERE flow_id = ?2 AND event_id = ?1
      UNION ALL
      SELECT event_id, flow_id, seq, octet_length(body),
        CASE WHEN octet_length(body) <= ?3 THEN body END
      FROM typed_archive WHERE event_id = ?1
      UNION ALL
      SELECT event_id, flow_id, seq, octet_length(body),
        CASE WHEN octet_length(body) <= ?3 THEN body END
      FROM outbox WHERE event_id = ?1\
      """;

  /**
   * Most ids are new. This is cheaper than FIND, for which the driver fetches five column names. It
   * matches any id of an archived built-in flow.
   */
  private static final String MAY_EXIST =
      """
      SELECT 1 FROM outbox WHERE event_id = ?1
      UNION ALL SELECT 1 FROM typed_archive WHERE event_id = ?1
      UNION ALL SELECT 1 FROM archive WHERE flow_id = ?2\
      """;

  private static final String FIND_ALL =
      """
      SELECT event_id, flow_id, seq, octet_length(body) AS bytes,
        CASE WHEN octet_length(body) <= ?2 THEN body END AS body
      FROM outbox WHERE event_id IN (?1)
      UNION ALL
      SELECT event_id, flow_id, seq, octet_length(body),
        CASE WHEN octet_length(body) <= ?2 THEN body END
      FROM typed_archive WHERE event_id IN (?1)\
      """;

  /** A retry without expected_seq differs from its event by at most the digits of seq. */
  private static final int SEQ_DIGITS = 16;

  /** The event with the requested id, unless it is an archived one of another built-in flow. */
  public static Optional<SqlRecordedEvent> find(Snapshot view, Event requested) {
    return view.exists(MAY_EXIST, requested.eventId().value(), requested.flowId().value())
        ? load(view, requested, requested.bytes() + SEQ_DIGITS)
        : Optional.empty();
  }

  private static Optional<SqlRecordedEvent> load(Snapshot view, Event requested, long bytes) {
    return view.find(
        FIND,
        SqlRecordedEvent::read,
        requested.eventId().value(),
        requested.flowId().value(),
        bytes);
  }

  /** Does not search the archive of built-in flows. */
  public static List<SqlRecordedEvent> findAll(Snapshot view, List<EventId> events) {
    var ids = events.stream().map(EventId::value).toList();
    return view.list(FIND_ALL, SqlRecordedEvent::read, ids, OutboxTable.INLINE_BYTES);
  }

  public static SqlRecordedEvent of(Event event) {
    return new SqlRecordedEvent(
        event.eventId(), event.flowId(), event.seq(), event.bytes(), Optional.of(event), false);
  }

  /** Reads the body that {@link #findAll} omitted, if the request could be its retry. */
  public SqlRecordedEvent loadFor(Snapshot view, Event requested) {
    return event.isEmpty() && bytes <= requested.bytes() + SEQ_DIGITS
        ? loadWhole(view, requested)
        : this;
  }

  /** The same with its body, whatever its size. */
  public SqlRecordedEvent loadWhole(Snapshot view, Event requested) {
    return load(view, requested, bytes).orElseThrow();
  }

  /** Refuses a request without the advance rule: the body is damaged, or the sizes conflict. */
  public Optional<AdvanceOutcome> refusal(Advance request) {
    if (isDamaged) {
      return Optional.of(new AdvanceOutcome.Damaged(id));
    }
    return event.isEmpty() ? Optional.of(request.conflictAt(flow, seq)) : Optional.empty();
  }

  public static SqlRecordedEvent read(Row row) {
    var body = row.optionalText("body");
    var event = body.flatMap(StoredBody::parse);
    return new SqlRecordedEvent(
        new EventId(row.text("event_id")),
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        row.integer("bytes"),
        event,
        body.isPresent() && event.isEmpty());
  }
}
