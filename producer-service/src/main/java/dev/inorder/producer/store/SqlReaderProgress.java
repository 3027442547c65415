package dev.inorder.producer.store;

import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReaderProgress;
import dev.inorder.storage.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives each reader's progress in one flow from its high-water mark and its list of flows. */
public final class SqlReaderProgress {
  private final Snapshot view;
  private final Flow flow;
  private final Map<Long, Long> numbers = new HashMap<>();

  private SqlReaderProgress(Snapshot view, Flow flow) {
    this.view = view;
    this.flow = flow;
  }

  /**
   * Of the readers that read the flow: their filter matches, and it has an event after their start.
   */
  public static List<ReaderProgress> of(Snapshot view, Flow flow) {
    return flow.type()
        .map(type ->
            new SqlReaderProgress(view, flow)
                .among(
                    ReaderTable.all(view).stream().filter(reader -> reader.filter().matches(type))))
        .orElse(List.of());
  }

  /**
   * Of every database that may have the flow's payloads, including copies and readers that have
   * dropped its type.
   */
  static List<ReaderProgress> ofErasure(Snapshot view, Flow flow) {
    return new SqlReaderProgress(view, flow)
        .among(
            ReaderTable.allWithCopies(view).stream()
                .filter(reader -> flow.type().filter(reader.pastTypes()::matches).isPresent()));
  }

  private List<ReaderProgress> among(Stream<Reader> candidates) {
    var readers =
        candidates.filter(reader -> numberOf(flow.seq()) > reader.start().number()).toList();
    if (readers.isEmpty()) {
      return List.of();
    }
    var behind = ReaderFlowTable.ofFlow(view, flow.id());
    var decisions = ReaderFlowTable.decisions(view, flow.id());
    return readers.stream()
        .map(reader -> progress(reader, Optional.ofNullable(behind.get(reader.name())), decisions))
        .toList();
  }

  private ReaderProgress progress(
      Reader reader, Optional<BehindFlow> behind, List<ReaderFlowTable.Decided> decisions) {
    long seq = FeedRunTable.last(flow.seq(), each -> numberOf(each) <= reader.progress().proven());
    // A reader that started midway has none of the flow until it has met a later event.
    long read = seq > 0 && numberOf(seq) > reader.start().number() ? seq : 0;
    long accepted = Math.min(read, behind.map(BehindFlow::accepted).orElse(read));
    long applied = Math.min(accepted, behind.map(BehindFlow::applied).orElse(read));
    Function<String, List<Long>> seqs =
        act ->
            decisions.stream()
                .filter(each -> each.reader().equals(reader.name()) && each.act().equals(act))
                .map(ReaderFlowTable.Decided::seq)
                .toList();
    return new ReaderProgress(
        reader.name(),
        accepted,
        applied,
        behind.filter(BehindFlow::isStalled),
        seqs.apply(ReaderProgress.VOID),
        seqs.apply(ReaderProgress.ACKNOWLEDGE));
  }

  /** No reader counts as having an event whose row was manually deleted. */
  private long numberOf(long seq) {
    long number =
        numbers.computeIfAbsent(seq, ignored -> FeedRunTable.numberOf(view, flow.id(), seq));
    return number == 0 ? Long.MAX_VALUE : number;
  }
}
