package dev.inorder.producer.reader;

import dev.inorder.event.Signature;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.producer.feed.FeedHead;
import dev.inorder.producer.feed.FeedRunTable;
import dev.inorder.producer.feed.Point;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.service.AuditTable;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The readers in the producer's database. */
public record SqlReaders(Database database, FeedHead head) implements Readers {

  @Override
  public List<Reader> all() {
    return database.read(ReaderTable::all);
  }

  @Override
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
    return ReaderTable.all(view).stream()
        .filter(reader -> name.orElse(reader.name()).equals(reader.name()))
        .map(reader -> status(view, reader, head, flowLimit))
        .toList();
  }

  @Override
  public Optional<Reader> create(Reader reader, Point anchor) {
    return database.write(tx -> {
      FeedRunTable.require(tx, anchor);
      var known = ReaderTable.find(tx, reader.name());
      if (known.isPresent() || ReaderTable.all(tx).size() >= FeedLimits.READERS) {
        return known;
      }
      ReaderTable.add(tx, reader);
      DeletionTable.exclude(tx);
      // The audit chain also keeps two new readers from taking the last place.
      AuditTable.add(
          tx,
          reader.progress().seenAt(),
          new AuditTable.Entry("add_reader", "reader " + reader.name(), "", ""));
      return Optional.of(reader);
    });
  }

  @Override
  public Recorded record(Contact contact) {
    return database.write(tx ->
        ReaderTable.find(tx, contact.name())
            .map(reader -> new SqlReports(tx, reader, contact).record())
            .orElse(new Recorded(false, Optional.empty())));
  }

  @Override
  public void compared(
      String name, Optional<String> url, Reader.Comparison comparison, Instant now) {
    database.write(tx -> ReaderTable.compared(tx, name, url, comparison, now));
  }

  @Override
  public boolean delete(String name, Signature by, Instant now) {
    return database.write(tx -> {
      if (!ReaderTable.delete(tx, name)) {
        return false;
      }
      ReaderFlowTable.forget(tx, name);
      AuditTable.add(
          tx,
          now,
          new AuditTable.Entry("delete_reader", "reader " + name, by.actor(), by.reason()));
      return true;
    });
  }

  private static Status status(Snapshot view, Reader reader, long head, int flowLimit) {
    long fetched = reader.progress().fetched();
    boolean hasStalled = flowLimit > 0 && reader.progress().stalledFlows() > 0;
    return new Status(
        reader,
        Math.max(0, head - fetched),
        head > fetched ? FeedRunTable.oldestAfter(view, fetched) : Optional.empty(),
        hasStalled ? ReaderFlowTable.stalled(view, reader.name(), flowLimit) : List.of());
  }
}
