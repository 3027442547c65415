package dev.inorder.producer.feed;

import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.producer.continuity.ReaderCopyStore;
import dev.inorder.producer.continuity.ReaderRow;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.Contact;
import dev.inorder.producer.model.ReportReceipt;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.producer.store.ReaderFlowTable;
import dev.inorder.producer.store.ReaderTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.service.AuditTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores the feed's readers, and the progress that they report. */
public record ReaderStore(Database database, FeedHead head) {
  private static final String HAS_FLOWS = "SELECT 1 FROM reader_flow WHERE reader = ? LIMIT 1";

  public List<Reader> all() {
    return database.read(ReaderTable::all);
  }

  /** The readers with their lag, and with up to so many of their stalled flows. */
  public List<Status> list(Optional<String> name, int flowLimit) {
    if (all().isEmpty()) {
      return List.of();
    }
    // Nothing else numbers the feed while every reader is away.
    head.catchUp();
    return database.read(view -> list(view, name, flowLimit));
  }

  private static List<Status> list(Snapshot view, Optional<String> name, int flowLimit) {
    long head = FeedRunTable.head(view);
    var all = ReaderCopyStore.all(view);
    return all.stream()
        .filter(reader ->
            !reader.name().contains("~") && name.orElse(reader.name()).equals(reader.name()))
        .map(reader -> status(view, reader, all, head, flowLimit))
        .toList();
  }

  /** Returns the reader of that name, which may be an earlier one; empty if there are too many. */
  Optional<ReaderRow> create(Reader reader, FeedPoint anchor) {
    return database.write(tx -> {
      FeedRunTable.require(tx, anchor);
      var known = ReaderCopyStore.find(tx, reader.name());
      if (known.isPresent() || ReaderTable.all(tx).size() >= FeedLimits.READERS) {
        return known;
      }
      ReaderTable.add(tx, reader);
      DeletionTable.exclude(tx);
      // Audit entries are written one at a time, so two new readers cannot both take the last
      // place.
      AuditTable.add(
          tx,
          reader.progress().seenAt(),
          new AuditTable.Entry("add_reader", "reader " + reader.name(), "", ""));
      return ReaderCopyStore.find(tx, reader.name());
    });
  }

  Recorded record(Fetch request, Contact contact) {
    return database.write(tx ->
        ReaderCopyStore.rowOf(tx, request.caller(), contact.at())
            .map(reader ->
                new SqlReports(tx, reader, request, contact)
                    .record(updated -> ReaderCopyStore.move(tx, updated, request.caller())))
            .orElse(new Recorded(false, Optional.empty())));
  }

  /** What the producer still keeps for a reader with its copies, or for one copy. */
  Owed owed(String name) {
    head.catchUp();
    return database.read(view -> {
      long last = FeedRunTable.head(view);
      var all = ReaderCopyStore.withCopies(view, name).stream().map(ReaderRow::reader).toList();
      long fetched = all.stream().mapToLong(each -> each.progress().fetched()).min().orElse(last);
      boolean isBehind =
          all.stream()
              .anyMatch(
                  each -> each.progress().proven() < last || view.exists(HAS_FLOWS, each.name()));
      return new Owed(
          Math.max(0, last - fetched), isBehind ? DeletionTable.totals(view).erasingFlows() : 0);
    });
  }

  /** Upper bounds, because they include the types that the reader does not want. */
  record Owed(long events, long erasures) {
    static final Owed NOTHING = new Owed(0, 0);
  }

  /** Deletes a reader with its copies, or one copy, and returns whether it existed. */
  public boolean delete(String name, Signature by, Instant now) {
    return database.write(tx -> {
      var all = ReaderCopyStore.withCopies(tx, name);
      all.forEach(each -> ReaderTable.delete(tx, each.name(), by, now));
      return !all.isEmpty();
    });
  }

  private static Status status(
      Snapshot view, ReaderRow row, List<ReaderRow> all, long head, int flowLimit) {
    var reader = row.reader();
    long fetched = reader.progress().fetched();
    boolean hasStalled = flowLimit > 0 && reader.progress().stalledFlows() > 0;
    return new Status(
        row,
        Math.max(0, head - fetched),
        head > fetched ? FeedRunTable.oldestAfter(view, fetched) : Optional.empty(),
        hasStalled ? ReaderFlowTable.stalled(view, reader.name(), flowLimit) : List.of(),
        all.stream().filter(each -> each.name().startsWith(reader.name() + "~")).toList());
  }

  /**
   * The result of storing a reader's progress.
   *
   * @param hasChanged whether the progress of any flow may have changed
   * @param receipt present if the report was one part of a larger one
   */
  record Recorded(boolean hasChanged, Optional<ReportReceipt> receipt) {}

  /**
   * A reader at a glance.
   *
   * @param lag the feed's events after its cursor, including those that its filter will pass over
   * @param oldestUnread when the first of them was committed
   * @param copies the other copies of its database that have fetched
   */
  public record Status(
      ReaderRow row,
      long lag,
      Optional<Instant> oldestUnread,
      List<BehindFlow> stalled,
      List<ReaderRow> copies) {
    public Reader reader() {
      return row.reader();
    }
  }
}
