package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReaderProgress;
import dev.inorder.producer.model.ReaderReport;
import dev.inorder.producer.model.ReportReceipt;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.producer.store.ReaderFlowTable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Stores one report of a reader: the number up to which it has applied all events, which is called
 * proven, and the flows that are behind and so excepted from that.
 */
record SqlReports(Transaction tx, Reader reader, Fetch request, Reader.Contact contact) {
  /**
   * Stored flows that one report is compared with. If it replaces more, they are deleted unread.
   */
  private static final int COMPARED = 2 * FeedLimits.REPORTED_FLOWS;

  private static final String TYPES = "SELECT type FROM flow_type";

  /** Has {@code store} write the reader's own row. */
  ReaderStore.Recorded record(Consumer<Reader> store) {
    var report = request.report();
    var stored = reader.progress();
    // A cursor that has not moved was checked when it was recorded.
    if (contact.fetched() != stored.fetched()) {
      FeedRunTable.require(tx, contact.anchor());
    }
    var isRead = readFlows();
    var listed =
        withoutErasedErrors(
            tx, report.behind().stream().filter(flow -> isRead.test(flow.flow())).toList());
    var receipt = report.part().map(part -> ReportReceipt.of(stored, contact, part));
    var progress =
        receipt.map(each -> each.progress(report.stalledFlows())).orElseGet(this::progressOfWhole);
    store.accept(
        request.update(
            reader, contact.pastTypes(), progress, () -> tx.list(TYPES, row -> row.text(1))));
    if (progress.proven() < stored.proven() || !request.filter().equals(reader.filter())) {
      DeletionTable.exclude(tx);
    }
    boolean hasOtherFlows =
        report.part().map(part -> storePart(part, listed)).orElseGet(() -> storeWhole(listed));
    report.decisions().stream()
        .filter(decision -> ReaderProgress.ACTS.contains(decision.act()))
        .filter(decision -> isRead.test(decision.flow()))
        .forEach(decision -> ReaderFlowTable.decide(tx, reader.name(), decision));
    return new ReaderStore.Recorded(
        progress.proven() != stored.proven() || hasOtherFlows || !report.decisions().isEmpty(),
        receipt);
  }

  /**
   * Which of the reported flows the reader may speak about: those of the types that it has read,
   * which its token bounds. A flow that does not exist yet could get any type.
   */
  private Predicate<FlowId> readFlows() {
    var report = request.report();
    var types =
        ReaderFlowTable.types(
            tx,
            Stream.concat(
                    report.behind().stream().map(BehindFlow::flow),
                    report.decisions().stream().map(ReaderReport.Decision::flow))
                .toList());
    var filter = contact.pastTypes();
    // Every part of a large report adds rows, so unknown flows could fill the table without limit.
    boolean takesUnknown = filter.types().isEmpty() && report.part().isEmpty();
    return flow -> {
      var type = types.get(flow);
      return type == null ? takesUnknown : !type.isEmpty() && filter.matches(type);
    };
  }

  /**
   * A report that lists only some of the flows that are behind cannot move the proven number. That
   * number and its excepted flows then stay, unless the reader's cursor has gone back.
   */
  private boolean isEarlierProofKept() {
    return !request.report().isComplete() && contact.fetched() >= reader.progress().fetched();
  }

  private Reader.Progress progressOfWhole() {
    var report = request.report();
    long proven =
        report.isComplete()
            ? contact.fetched()
            : isEarlierProofKept() ? reader.progress().proven() : 0;
    return new Reader.Progress(contact.fetched(), proven, report.stalledFlows(), contact.at());
  }

  private boolean storeWhole(List<BehindFlow> listed) {
    var before = ReaderFlowTable.ofReader(tx, reader.name(), COMPARED + 1);
    boolean isCleared = before.size() > COMPARED && !isEarlierProofKept();
    if (isCleared) {
      ReaderFlowTable.removeAll(tx, reader.name());
    }
    Map<FlowId, BehindFlow> after = new HashMap<>(isEarlierProofKept() ? before : Map.of());
    for (var flow : listed) {
      boolean fits = after.containsKey(flow.flow()) || after.size() < COMPARED;
      if (request.report().isComplete() || (flow.isStalled() && fits)) {
        after.put(flow.flow(), flow);
      }
    }
    ReaderFlowTable.replace(tx, reader.name(), isCleared ? Map.of() : before, after);
    return !after.equals(before);
  }

  private boolean storePart(ReaderReport.ReportRange part, List<BehindFlow> listed) {
    var before = new HashMap<>(ReaderFlowTable.inRange(tx, reader.name(), part, COMPARED + 1));
    boolean isCleared = before.size() > COMPARED;
    if (isCleared) {
      ReaderFlowTable.removeRange(tx, reader.name(), part);
      before.clear();
    }
    var others = Stream.concat(listed.stream().map(BehindFlow::flow), part.settled().stream());
    before.putAll(
        ReaderFlowTable.among(
            tx, reader.name(), others.filter(flow -> !before.containsKey(flow)).toList()));
    Map<FlowId, BehindFlow> after = new HashMap<>();
    listed.forEach(flow -> after.put(flow.flow(), flow));
    ReaderFlowTable.replace(tx, reader.name(), before, after);
    return isCleared || !after.equals(before);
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
}
