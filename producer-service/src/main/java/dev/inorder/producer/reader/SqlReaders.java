package dev.inorder.producer.reader;

import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.feed.FeedHead;
import dev.inorder.producer.feed.FeedRunTable;
import dev.inorder.producer.feed.Point;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
  public boolean record(Contact contact) {
    return database.write(tx ->
        ReaderTable.find(tx, contact.name())
            .map(reader -> record(tx, reader, contact))
            .orElse(false));
  }

  @Override
  public void compared(
      String name, Optional<String> url, Reader.Comparison comparison, Instant now) {
    var _ = database.write(tx -> ReaderTable.compared(tx, name, url, comparison, now));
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

  /**
   * An incomplete report proves nothing new. The earlier proof then stands with all its flows,
   * unless the reader has gone back.
   */
  private static boolean record(Transaction tx, Reader reader, Contact contact) {
    // A cursor that has not moved was checked when it was recorded.
    if (contact.fetched() != reader.progress().fetched()) {
      FeedRunTable.require(tx, contact.anchor());
    }
    var report = contact.report();
    var progress = reader.progress();
    boolean isEarlierProofKept = !report.isComplete() && contact.fetched() >= progress.fetched();
    long proven =
        report.isComplete() ? contact.fetched() : isEarlierProofKept ? progress.proven() : 0;
    var before = ReaderFlowTable.ofReader(tx, reader.name());
    Map<FlowId, BehindFlow> after = new HashMap<>(isEarlierProofKept ? before : Map.of());
    for (var flow : withoutErasedErrors(tx, report.behind())) {
      boolean fits = after.containsKey(flow.flow()) || after.size() < 2 * FeedLimits.REPORTED_FLOWS;
      if (report.isComplete() || (flow.isStalled() && fits)) {
        after.put(flow.flow(), flow);
      }
    }
    ReaderTable.move(tx, contact, proven);
    if (proven < progress.proven() || !contact.filter().equals(reader.filter())) {
      DeletionTable.exclude(tx);
    }
    ReaderFlowTable.replace(tx, reader.name(), before, after);
    report.decisions().stream()
        .filter(decision -> ReaderProgress.ACTS.contains(decision.act()))
        .forEach(decision -> ReaderFlowTable.decide(tx, reader.name(), decision));
    return proven != progress.proven() || !after.equals(before) || !report.decisions().isEmpty();
  }

  /** A handler's error may quote personal data. */
  private static List<BehindFlow> withoutErasedErrors(Snapshot view, List<BehindFlow> flows) {
    var erasures =
        ErasureTable.findAll(
            view,
            flows.stream()
                .filter(flow -> flow.cause() == BehindFlow.Cause.UNHANDLED)
                .map(BehindFlow::flow)
                .toList());
    return flows.stream()
        .map(flow ->
            flow.cause() == BehindFlow.Cause.UNHANDLED && erasures.containsKey(flow.flow())
                ? flow.withDetail("A subscription has not handled it; see the reader.")
                : flow)
        .toList();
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
