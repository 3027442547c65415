package dev.inorder.producer.feed;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.StoredBody;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.TypeFilter;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.SqlVanishedEvents;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the events of one page from the outbox and its archive, within the page's limits. */
public final class SqlFeedEvents {
  /** How much of the bodies is read before it is known which of them fit into the page. */
  private static final int READ_AHEAD_BYTES = 2 * FeedLimits.PAGE_BYTES;

  /** Bodies of more than ?2 bytes are read once it is known that they fit into the page. */
  private static final String ROWS =
      """
      SELECT position, event_id, flow_id, seq, octet_length(body) AS bytes, CASE WHEN octet_length(body) <= ?2 THEN body END AS body,
        history, committed_at, traceparent, (SELECT coalesce(type, '') FROM flow WHERE flow.flow_id = outbox.flow_id) AS type
      FROM outbox WHERE %1$s
      UNION ALL
      SELECT position, event_id, flow_id, seq, octet_length(body), CASE WHEN octet_length(body) <= ?2 THEN body END,
        history, committed_at, NULL, (SELECT type FROM flow WHERE flow.flow_id = typed_archive.flow_id)
      FROM typed_archive WHERE %1$s\
      """;

  private static final Sql AT =
      new Sql(
          "position IN (SELECT value FROM json_each(?1))",
          "position = ANY (ARRAY(SELECT CAST(value AS bigint) FROM json_each(?1)))");

  private static final Sql ROWS_AT = Sql.on(ROWS, AT.sqlite(), AT.postgres());
  private static final String ROWS_OF_FLOW =
      ROWS.formatted("flow_id = ?1 AND seq BETWEEN ?3 AND ?4");

  private static final Sql BODIES =
      Sql.on(
          "SELECT position, body FROM outbox WHERE %1$s UNION ALL SELECT position, body FROM typed_archive WHERE %1$s",
          AT.sqlite(), AT.postgres());

  /** The reader's own voids take precedence over those of the relay's consumer. */
  private static final String VOIDS =
      """
      SELECT digest, actor, reason, 0 FROM voided WHERE flow_id IN (?1)
      UNION ALL
      SELECT digest, actor, reason, 1 FROM reader_decision WHERE flow_id IN (?1) AND reader = ?2 AND act = 'void'
      ORDER BY 4\
      """;

  private static final String FLOW_OF_HISTORY =
      "SELECT flow_id, coalesce(type, '') FROM flow WHERE history = ? LIMIT 1";

  private final Snapshot view;
  private final Fetch request;
  private final String reader;
  private final TypeFilter pastTypes;
  private final boolean hasVoids;
  private final List<FeedRow> taken = new ArrayList<>();
  private final Map<FlowId, Long> ends = new LinkedHashMap<>();

  /** The rows of types that the reader no longer reads. It gets only the erasures among them. */
  private final List<FeedRow> ofPastTypes = new ArrayList<>();

  private final List<FeedPage.Entry> vanished = new ArrayList<>();

  private long bytes;

  SqlFeedEvents(
      Snapshot view, Fetch request, String reader, TypeFilter pastTypes, boolean hasVoids) {
    this.hasVoids = hasVoids;
    this.view = view;
    this.request = request;
    this.reader = reader;
    this.pastTypes = pastTypes;
  }

  private static FeedRow rowOf(FlowBaseTable.NumberedBase stored) {
    var base = stored.base();
    var event = base.event();
    return new FeedRow(
        stored.position(),
        event.eventId().value(),
        base.flowId().value(),
        base.seq(),
        event.bytes(),
        Optional.of(event.body()),
        base.history().digest(),
        Optional.empty(),
        Optional.empty(),
        base.type());
  }

  /** Reads a row with the columns of {@link #ROWS}. */
  public static FeedRow read(Row row) {
    return new FeedRow(
        row.integer("position"),
        row.text("event_id"),
        row.text("flow_id"),
        row.integer("seq"),
        row.integer("bytes"),
        row.optionalText("body"),
        row.optionalText("history"),
        row.time("committed_at"),
        row.optionalText("traceparent"),
        row.optionalText("type"));
  }

  /**
   * Adds the feed's events and bases after a number, and returns the last number that is covered.
   */
  long addAfter(long after, List<FeedRunTable.Slot> slots) {
    if (slots.isEmpty()) {
      return after;
    }
    var rows =
        view.map(
            ROWS_AT.in(view),
            row -> row.integer("position"),
            SqlFeedEvents::read,
            slots.stream().map(FeedRunTable.Slot::position).toList(),
            READ_AHEAD_BYTES / slots.size());
    var found = new TreeMap<Long, Optional<FeedRow>>();
    slots.forEach(slot -> found.put(slot.number(), Optional.ofNullable(rows.get(slot.position()))));
    // For a deleted event, the reader gets its flow's base instead.
    if (rows.size() < found.lastKey() - after) {
      var bases = FlowBaseTable.inFeed(view, after, found.lastKey(), request.limit());
      bases.forEach(base -> found.put(base.number(), Optional.of(rowOf(base))));
      if (bases.size() == request.limit()) {
        found.tailMap(bases.getLast().number(), false).clear();
      }
    }
    long last = after;
    long absent = 0;
    for (var next = found.pollFirstEntry();
        next != null && !isFull();
        next = found.pollFirstEntry()) {
      next.getValue()
          .filter(row -> row.type().map(request::reads).orElse(true))
          .ifPresent(this::add);
      next.getValue().filter(row -> isPast(row.type())).ifPresent(ofPastTypes::add);
      if (next.getValue().isEmpty() || next.getKey() > last + 1) {
        absent = next.getValue().isEmpty() ? next.getKey() : next.getKey() - 1;
      }
      last = next.getKey();
    }
    if (absent > 0) {
      addVanished(absent);
    }
    return last;
  }

  /**
   * Only a base proves a deletion. Without one for a number that the page passes over, the reader
   * is told which flows must wait for an event.
   */
  private void addVanished(long number) {
    SqlVanishedEvents.owners(view, number, FeedLimits.PAGE_EVENTS - taken.size()).stream()
        .filter(owner -> request.reads(owner.type()))
        .forEach(owner -> vanished.add(damaged(owner.flow(), owner.seq())));
  }

  /**
   * Adds a flow's share of the events up to a cursor. A flow that the filter excludes has none,
   * except for its erasure.
   */
  void addFlow(FlowId id, long afterSeq, long cursor) {
    if (isFull()) {
      return;
    }
    var any = FlowTable.find(view, id);
    any.filter(
            found -> isPast(found.type()) && FeedRunTable.numberOf(view, id, found.seq()) <= cursor)
        .ifPresent(found ->
            ofPastTypes.addAll(
                view.list(
                    ROWS_OF_FLOW, SqlFeedEvents::read, id.value(), 0, found.seq(), found.seq())));
    var flow = any.filter(found -> request.reads(found.type().orElse("")));
    long end =
        FeedRunTable.last(
            flow.map(Flow::seq).orElse(0L), seq -> FeedRunTable.numberOf(view, id, seq) <= cursor);
    ends.put(id, end);
    if (end > afterSeq) {
      var base = FlowBaseTable.find(view, id).filter(stored -> stored.base().seq() > afterSeq);
      base.map(SqlFeedEvents::rowOf).ifPresent(this::add);
      long next = base.map(stored -> stored.base().seq()).orElse(afterSeq) + 1;
      long first = FlowBaseTable.covering(view, id, next).orElse(next);
      long last = Math.min(end, first - 1 + Math.max(1, request.limit() / request.flows().size()));
      view
          .list(
              ROWS_OF_FLOW,
              SqlFeedEvents::read,
              id.value(),
              READ_AHEAD_BYTES / request.limit(),
              first,
              last)
          .stream()
          .sorted(comparingLong(FeedRow::seq))
          .takeWhile(ignored -> !isFull())
          .forEachOrdered(this::add);
    }
  }

  Map<FlowId, Long> ends() {
    return ends;
  }

  List<FeedPage.Entry> erasures() {
    var erasures =
        ErasureTable.findAll(
            view, ofPastTypes.stream().map(row -> new FlowId(row.flow())).distinct().toList());
    return entries(
        ofPastTypes.stream()
            .filter(row -> {
              var erasure = erasures.get(new FlowId(row.flow()));
              return erasure != null && erasure.seq() == row.seq();
            })
            .toList());
  }

  List<FeedPage.Entry> entries() {
    return Stream.concat(entries(taken).stream(), vanished.stream()).toList();
  }

  private List<FeedPage.Entry> entries(List<FeedRow> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    var large = rows.stream().filter(row -> row.body().isEmpty()).map(FeedRow::position).toList();
    Map<Long, String> bodies =
        large.isEmpty()
            ? Map.of()
            : view.map(BODIES.in(view), row -> row.integer(1), row -> row.text(2), large);
    Map<String, Signature> voids =
        !hasVoids
            ? Map.of()
            : view.map(
                VOIDS,
                row -> row.text("digest"),
                row -> new Signature(row.text("actor"), row.text("reason")),
                rows.stream().map(FeedRow::flow).distinct().toList(),
                reader);
    return rows.stream()
        .flatMap(row ->
            entry(row, row.body().orElseGet(() -> bodies.getOrDefault(row.position(), "")), voids)
                .stream())
        .toList();
  }

  private Optional<FeedPage.Entry> entry(FeedRow row, String body, Map<String, Signature> voids) {
    return row.type().isEmpty() ? withoutFlow(row, body) : Optional.of(row.entry(body, voids));
  }

  /**
   * The row's flow ID is damaged, so the body or the history has to say which flow must wait. The
   * history finds only a flow's last event, but a later one shows the gap by itself.
   */
  private Optional<FeedPage.Entry> withoutFlow(FeedRow row, String body) {
    record Owner(FlowId flow, String type) {}
    return StoredBody.parse(body)
        .map(event -> new Owner(event.flowId(), event.kind().type().orElse("")))
        .or(() ->
            view.find(
                FLOW_OF_HISTORY,
                found -> new Owner(new FlowId(found.text(1)), found.text(2)),
                row.history()))
        .filter(owner -> request.reads(owner.type))
        .map(owner -> damaged(owner.flow, row.lowestSeq(body)));
  }

  private static FeedPage.Entry damaged(FlowId flow, long seq) {
    return new FeedPage.Entry(
        flow, seq, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  private boolean isPast(Optional<String> type) {
    return type.filter(name -> request.readsOnlyErasures(name, pastTypes)).isPresent();
  }

  private void add(FeedRow row) {
    taken.add(row);
    bytes += row.bytes();
  }

  private boolean isFull() {
    return bytes >= FeedLimits.PAGE_BYTES || taken.size() >= request.limit();
  }
}
