package dev.inorder.producer.continuity;

import dev.inorder.event.Signature;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.store.ReaderTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores the copies of each reader's database as {@link CopyRule} decides. One row has the reader's
 * name, and the others are called {@code NAME~SUFFIX}.
 */
public record ReaderCopyStore(Database database) {
  /**
   * A database that another one has displaced holds back deletion this long, in case it returns.
   */
  public static final Duration RETURN_PERIOD = Duration.ofMinutes(30);

  private static final Signature EXPIRY =
      new Signature("producer", "this copy of the reader has not returned");

  private static final String SELECT =
      "SELECT "
          + ReaderTable.COLUMNS
          + ", instance, instance_since, bookmark, restored_at, ahead FROM reader";
  private static final String FIND = SELECT + " WHERE name = ?";
  private static final String ALL = SELECT + " ORDER BY name";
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

  private static final String MOVE =
      "UPDATE reader SET types = ?, past_types = ?, is_narrowed = ?, url = ?, fetched = ?, proven = ?, stalled_flows = ?, seen_at = ?, bookmark = coalesce(?, bookmark) WHERE name = ?";

  private static final String RESTART_RETURN_PERIOD =
      "UPDATE reader SET held_since = ? WHERE name BETWEEN ? AND ?";
  private static final String EXPIRED =
      "SELECT name FROM reader WHERE abs(seen_at - ?1) > ?4 AND abs(held_since - ?1) > ?4 AND name BETWEEN ?2 AND ?3";
  private static final String ASSIGN =
      "UPDATE reader SET instance = ?, instance_since = ?, url = ? WHERE name = ?";
  private static final String SET_BOOKMARK = "UPDATE reader SET bookmark = ? WHERE name = ?";

  /**
   * A reader that has events which the producer lost is ahead. It stays so until the producer
   * resumes, because a delayed fetch may have an older cursor.
   */
  private static final String COMPARED =
      """
      UPDATE reader SET url = ?1, restored_at = ?2, ahead = CASE WHEN restored_at = ?2 AND ahead = 1 THEN 1 ELSE ?3 END, seen_at = ?4
      WHERE name = ?5\
      """;

  public static Optional<ReaderRow> find(Snapshot view, String name) {
    return view.find(FIND, ReaderCopyStore::read, name);
  }

  public static List<ReaderRow> all(Snapshot view) {
    return view.list(ALL, ReaderCopyStore::read);
  }

  /** A reader, followed by the other copies of its database. */
  public static List<ReaderRow> withCopies(Snapshot view, String name) {
    return view.list(WITH_COPIES, ReaderCopyStore::read, name, name + "~", name + "~~");
  }

  /** The row that a fetch reports to; empty if it was deleted since the fetch was admitted. */
  public static Optional<Reader> rowOf(Transaction tx, FetchCaller caller, Instant now) {
    return unexpired(tx, caller, now).stream()
        .filter(row -> caller.instance().stream().allMatch(row::isOf))
        .map(ReaderRow::reader)
        .findFirst();
  }

  /** Stores a reader's progress, together with the bookmark that came with it. */
  public static void move(Transaction tx, Reader reader, FetchCaller caller) {
    var progress = reader.progress();
    tx.defer(
        MOVE,
        reader.filter().toString(),
        reader.pastTypes().toString(),
        reader.isNarrowed(),
        reader.url(),
        progress.fetched(),
        progress.proven(),
        progress.stalledFlows(),
        progress.seenAt().toEpochMilli(),
        caller.bookmark(),
        reader.name());
  }

  /** Whether every reader has fetched since a restore, and none has events that it lost. */
  boolean isNoneAhead(Epoch epoch) {
    return database.read(ReaderCopyStore::all).stream()
        .filter(row -> !row.name().contains("~"))
        .allMatch(row -> row.isAhead(epoch).equals(Optional.of(false)));
  }

  /** Records a fetch while the producer is restored. The reader's progress stays as it is. */
  void compared(ReaderRow row, FetchCaller caller, Comparison found, Instant now) {
    database.write(tx ->
        tx.change(
            COMPARED,
            caller.url(),
            found.restoredAt.toEpochMilli(),
            found.isAhead,
            now.toEpochMilli(),
            row.name()));
  }

  /** Whether a reader has events that were lost in the restore that was noticed at that time. */
  record Comparison(Instant restoredAt, boolean isAhead) {}

  /** Returns the row of the database that fetches; empty if the reader has too many copies. */
  Optional<ReaderRow> admit(FetchCaller caller, ReaderPosition position, Instant now) {
    var instance = caller.instance().orElseThrow();
    return database.write(tx -> {
      var rows = unexpired(tx, caller, now);
      if (rows.isEmpty() || !rows.getFirst().name().equals(caller.name())) {
        throw new StorageUnavailable("the reader was deleted during the request");
      }
      return switch (CopyRule.decide(rows, instance, position, now)) {
        case CopyRule.Known(var row, boolean takesName) -> {
          if (!row.isUpToDate(instance)) {
            assign(tx, row.name(), caller, row.since());
          }
          yield takesName ? giveName(tx, caller.name(), row.name(), now) : find(tx, row.name());
        }
        case CopyRule.Replaces(var row) -> {
          assign(tx, row.name(), caller, row.since());
          yield find(tx, row.name());
        }
        case CopyRule.TooMany ignored -> Optional.empty();
        case CopyRule.Added(var bookmark) -> {
          var added = unusedName(caller.name());
          DUPLICATE.forEach(sql -> tx.change(sql, caller.name(), added));
          assign(tx, added, caller, now);
          bookmark.ifPresent(text -> tx.changeOne(SET_BOOKMARK, text, added));
          yield giveName(tx, caller.name(), added, now);
        }
      };
    });
  }

  /** Deletes the reader's other copies that have not returned in time, and lists the rest. */
  private static List<ReaderRow> unexpired(Transaction tx, FetchCaller caller, Instant now) {
    var name = caller.name();
    var rows = withCopies(tx, name);
    if (rows.size() < 2) {
      return rows;
    }
    if (CopyRule.isSilent(rows.getFirst(), now)) {
      // The producer may have been unreachable, so the copies have had no chance to return.
      restartReturnPeriod(tx, name, now);
    }
    var silent =
        tx.list(
            EXPIRED,
            row -> row.text(1),
            now.toEpochMilli(),
            name + "~",
            name + "~~",
            RETURN_PERIOD.toMillis());
    var expired =
        rows.stream()
            .filter(
                row -> silent.contains(row.name()) && caller.instance().filter(row::isOf).isEmpty())
            .toList();
    expired.forEach(row -> ReaderTable.delete(tx, row.name(), EXPIRY, now));
    return rows.stream().filter(row -> !expired.contains(row)).toList();
  }

  private static Optional<ReaderRow> giveName(
      Transaction tx, String name, String copy, Instant now) {
    var displaced = unusedName(name);
    RENAME.forEach(sql -> tx.change(sql, name, displaced));
    RENAME.forEach(sql -> tx.change(sql, copy, name));
    restartReturnPeriod(tx, name, now);
    var reason = "another copy of its database took its name";
    AuditTable.add(
        tx,
        now,
        new AuditTable.Entry("displace_reader", "reader " + displaced, "producer", reason));
    return find(tx, name);
  }

  private static void assign(Transaction tx, String row, FetchCaller caller, Instant since) {
    tx.changeOne(
        ASSIGN, caller.instance().orElseThrow().text(), since.toEpochMilli(), caller.url(), row);
  }

  private static void restartReturnPeriod(Transaction tx, String name, Instant now) {
    tx.change(RESTART_RETURN_PERIOD, now.toEpochMilli(), name + "~", name + "~~");
  }

  private static String unusedName(String reader) {
    return reader + "~" + UUID.randomUUID().toString().substring(0, 8);
  }

  private static ReaderRow read(Row row) {
    var reader = ReaderTable.read(row);
    var instance = row.optionalText("instance").flatMap(ReaderInstance::parse);
    return new ReaderRow(
        reader,
        instance,
        instance.flatMap(ignored -> row.time("instance_since")).orElse(reader.start().at()),
        instance.map(ignored -> row.text("bookmark")),
        row.time("restored_at"),
        row.flag("ahead"));
  }
}
