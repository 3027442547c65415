package dev.inorder.producer.store;

import dev.inorder.event.Signature;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.TypeFilter;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Instant;
import java.util.List;

/** The table {@code reader}. A row whose name has a tilde is a further copy of a reader. */
public final class ReaderTable {
  /** The columns for {@link #read}. */
  public static final String COLUMNS =
      "name, consumer, types, coalesce(past_types, types) AS past_types, is_narrowed, url, start, created_at, fetched, proven, stalled_flows, seen_at";

  private static final String SELECT = "SELECT " + COLUMNS + " FROM reader";
  private static final String ALL = SELECT + " WHERE name NOT LIKE '%~%' ORDER BY name";
  private static final String ALL_WITH_COPIES = SELECT + " ORDER BY name";

  private static final String ADD =
      """
      INSERT INTO reader (name, consumer, types, url, start, fetched, proven, stalled_flows, seen_at, created_at)
      VALUES (?, ?, ?, ?, ?, ?, ?, 0, ?, ?)\
      """;

  private static final String DELETE = "DELETE FROM reader WHERE name = ?";

  private ReaderTable() {}

  public static List<Reader> all(Snapshot view) {
    return view.list(ALL, ReaderTable::read);
  }

  public static List<Reader> allWithCopies(Snapshot view) {
    return view.list(ALL_WITH_COPIES, ReaderTable::read);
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

  public static void delete(Transaction tx, String name, Signature by, Instant now) {
    tx.changeOne(DELETE, name);
    ReaderFlowTable.forget(tx, name);
    AuditTable.add(
        tx, now, new AuditTable.Entry("delete_reader", "reader " + name, by.actor(), by.reason()));
  }

  public static Reader read(Row row) {
    var filter = TypeFilter.parse(row.text("types"));
    return new Reader(
        row.text("name"),
        row.text("consumer"),
        filter,
        row.optionalText("url"),
        new Reader.Start(row.integer("start"), row.time("created_at").orElseThrow()),
        new Reader.Progress(
            row.integer("fetched"),
            row.integer("proven"),
            row.integer("stalled_flows"),
            row.time("seen_at").orElseThrow()),
        TypeFilter.parse(row.text("past_types")).union(filter),
        row.flag("is_narrowed"));
  }
}
