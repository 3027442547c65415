package dev.inorder.producer.store;

import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.TypeFilter;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code reader}. */
public final class ReaderTable {
  private static final String SELECT =
      """
      SELECT name, consumer, types, url, start, fetched, proven, stalled_flows, seen_at, restored_at, ahead, created_at FROM reader\
      """;

  private static final String FIND = SELECT + " WHERE name = ?";
  private static final String ALL = SELECT + " ORDER BY name";

  private static final String ADD =
      """
      INSERT INTO reader (name, consumer, types, url, start, fetched, proven, stalled_flows, seen_at, created_at)
      VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?, ?)\
      """;

  private static final String MOVE =
      "UPDATE reader SET types = ?, url = ?, fetched = ?, proven = ?, stalled_flows = ?, seen_at = ? WHERE name = ?";

  private static final String COMPARED =
      "UPDATE reader SET url = ?, restored_at = ?, ahead = ?, seen_at = ? WHERE name = ?";
  private static final String DELETE = "DELETE FROM reader WHERE name = ?";

  private ReaderTable() {}

  public static Optional<Reader> find(Snapshot view, String name) {
    return view.find(FIND, ReaderTable::reader, name);
  }

  public static List<Reader> all(Snapshot view) {
    return view.list(ALL, ReaderTable::reader);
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

  public static void move(Transaction tx, Reader.Contact contact, Reader.Progress progress) {
    tx.defer(
        MOVE,
        contact.filter().toString(),
        contact.url(),
        progress.fetched(),
        progress.proven(),
        progress.stalledFlows(),
        progress.seenAt().toEpochMilli(),
        contact.name());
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

  public static boolean delete(Transaction tx, String name) {
    return tx.change(DELETE, name) == 1;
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
        row.time(10).map(at -> new Reader.Comparison(at, row.flag(11))));
  }
}
