package dev.inorder.producer.store;

import dev.inorder.event.Signature;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.TypeFilter;
import dev.inorder.producer.model.ReaderInstance;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The table {@code reader}. */
public final class ReaderTable {
  private static final String SELECT =
      """
      SELECT name, consumer, types, url, start, fetched, proven, stalled_flows, seen_at, restored_at, ahead, created_at,
        coalesce(past_types, types), is_narrowed, instance, instance_since, bookmark
      FROM reader\
      """;

  private static final String FIND = SELECT + " WHERE name = ?";
  private static final String ALL = SELECT + " WHERE name NOT LIKE '%~%' ORDER BY name";
  private static final String ALL_WITH_COPIES = SELECT + " ORDER BY name";
  private static final String WITH_COPIES =
      SELECT + " WHERE name = ? OR name BETWEEN ? AND ? ORDER BY name";

  private static final List<String> DUPLICATE =
      List.of(
          """
          INSERT INTO reader (name, consumer, types, past_types, start, fetched, proven, stalled_flows, seen_at, created_at)
          SELECT ?2, consumer, types, past_types, start, fetched, proven, stalled_flows, seen_at, created_at FROM reader WHERE name = ?1\
          """,
          """
          INSERT INTO reader_flow (reader, flow_id, seq, accepted, applied, cause, reason, event_id, detail, since)
          SELECT ?2, flow_id, seq, accepted, applied, cause, reason, event_id, detail, since FROM reader_flow WHERE reader = ?1\
          """,
          """
          INSERT INTO reader_decision (reader, flow_id, seq, act, digest, actor, reason)
          SELECT ?2, flow_id, seq, act, digest, actor, reason FROM reader_decision WHERE reader = ?1\
          """);

  private static final List<String> RENAME =
      List.of(
          "UPDATE reader SET name = ?2 WHERE name = ?1",
          "UPDATE reader_flow SET reader = ?2 WHERE reader = ?1",
          "UPDATE reader_decision SET reader = ?2 WHERE reader = ?1");

  private static final String HOLD_COPIES =
      "UPDATE reader SET held_since = ? WHERE name BETWEEN ? AND ?";
  private static final String SILENT_COPIES =
      "SELECT name FROM reader WHERE abs(seen_at - ?1) > ?4 AND abs(held_since - ?1) > ?4 AND name BETWEEN ?2 AND ?3";

  private static final String ASSIGN =
      "UPDATE reader SET instance = ?, instance_since = ?, url = ? WHERE name = ?";

  private static final String SET_BOOKMARK = "UPDATE reader SET bookmark = ? WHERE name = ?";

  private static final String ADD =
      """
      INSERT INTO reader (name, consumer, types, url, start, fetched, proven, stalled_flows, seen_at, created_at)
      VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?, ?)\
      """;

  private static final String MOVE =
      "UPDATE reader SET types = ?, past_types = ?, is_narrowed = ?, url = ?, fetched = ?, proven = ?, stalled_flows = ?, seen_at = ?, bookmark = coalesce(?, bookmark) WHERE name = ?";

  /**
   * A reader stays ahead for the whole restore, because a delayed fetch may have an older cursor.
   */
  private static final String COMPARED =
      """
      UPDATE reader SET url = ?1, restored_at = ?2, ahead = CASE WHEN restored_at = ?2 AND ahead = 1 THEN 1 ELSE ?3 END, seen_at = ?4
      WHERE name = ?5\
      """;

  private static final String DELETE = "DELETE FROM reader WHERE name = ?";

  private static final String TYPES = "SELECT type FROM flow_type";

  private ReaderTable() {}

  public static Optional<Reader> find(Snapshot view, String name) {
    return view.find(FIND, ReaderTable::reader, name);
  }

  public static List<Reader> all(Snapshot view) {
    return view.list(ALL, ReaderTable::reader);
  }

  public static List<Reader> allWithCopies(Snapshot view) {
    return view.list(ALL_WITH_COPIES, ReaderTable::reader);
  }

  /** A reader, followed by the other copies of its database. */
  public static List<Reader> withCopies(Snapshot view, String name) {
    return view.list(WITH_COPIES, ReaderTable::reader, name, name + "~", name + "~~");
  }

  /** Makes the silence of a reader's copies count anew. */
  public static void holdCopies(Transaction tx, String name, Instant now) {
    tx.change(HOLD_COPIES, now.toEpochMilli(), name + "~", name + "~~");
  }

  public static List<String> silentCopies(
      Snapshot view, String name, Instant now, Duration silence) {
    return view.list(
        SILENT_COPIES,
        row -> row.text(1),
        now.toEpochMilli(),
        name + "~",
        name + "~~",
        silence.toMillis());
  }

  /** Stores a reader's progress under a second name too. */
  public static void duplicate(Transaction tx, String from, String to) {
    DUPLICATE.forEach(sql -> tx.change(sql, from, to));
  }

  public static void setBookmark(Transaction tx, String name, String bookmark) {
    tx.changeOne(SET_BOOKMARK, bookmark, name);
  }

  public static void rename(Transaction tx, String from, String to) {
    RENAME.forEach(sql -> tx.change(sql, from, to));
  }

  public static void assign(
      Transaction tx, String name, ReaderInstance instance, Instant since, Optional<String> url) {
    tx.changeOne(ASSIGN, instance.text(), since.toEpochMilli(), url, name);
  }

  public static void add(Transaction tx, Reader reader) {
    var progress = reader.progress();
    tx.changeOne(
        ADD,
        reader.name(),
        reader.consumer(),
        reader.filter().toString(),
        reader.url(),
        reader.start().number(),
        progress.fetched(),
        progress.proven(),
        progress.seenAt().toEpochMilli(),
        reader.start().at().toEpochMilli());
  }

  public static void move(
      Transaction tx, Reader reader, Reader.Contact contact, Reader.Progress progress) {
    var past = reader.pastTypes().union(contact.pastTypes());
    if (past.types().isEmpty() && !contact.filter().types().isEmpty()) {
      // A reader that no longer reads all types cannot have one that is registered later.
      past =
          TypeFilter.of(
              Stream.concat(
                      contact.filter().types().stream(),
                      tx.list(TYPES, row -> row.text(1)).stream())
                  .toList());
    }
    tx.defer(
        MOVE,
        contact.filter().toString(),
        past.toString(),
        contact.lacksErasures() || (contact.requestsAllTypes() && !contact.filter().covers(past)),
        contact.url(),
        progress.fetched(),
        progress.proven(),
        progress.stalledFlows(),
        progress.seenAt().toEpochMilli(),
        contact.bookmark(),
        reader.name());
  }

  public static int compared(
      Transaction tx,
      String name,
      Optional<String> url,
      Reader.Comparison comparison,
      Instant now) {
    return tx.change(
        COMPARED,
        url,
        comparison.restoredAt().toEpochMilli(),
        comparison.isAhead(),
        now.toEpochMilli(),
        name);
  }

  public static void delete(Transaction tx, String name, Signature by, Instant now) {
    tx.changeOne(DELETE, name);
    ReaderFlowTable.forget(tx, name);
    AuditTable.add(
        tx, now, new AuditTable.Entry("delete_reader", "reader " + name, by.actor(), by.reason()));
  }

  private static Reader reader(Row row) {
    return new Reader(
        row.text(1),
        row.text(2),
        TypeFilter.parse(row.text(3)),
        row.optionalText(4),
        new Reader.Start(row.integer(5), row.time(12).orElseThrow()),
        new Reader.Progress(
            row.integer(6), row.integer(7), row.integer(8), row.time(9).orElseThrow()),
        row.time(10).map(at -> new Reader.Comparison(at, row.flag(11))),
        TypeFilter.parse(row.text(13)).union(TypeFilter.parse(row.text(3))),
        row.flag(14),
        row.optionalText(15)
            .flatMap(ReaderInstance::parse)
            .map(instance -> new Reader.Copy(instance, row.time(16).orElseThrow(), row.text(17))));
  }
}
