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
    return flow.type().map(new SqlReaderProgress(view, flow)::ofType).orElse(List.of());
  }

  private List<ReaderProgress> ofType(String type) {
    var readers =
        ReaderTable.all(view).stream()
            .filter(reader ->
                reader.filter().matches(type) && numberOf(flow.seq()) > reader.start().number())
            .toList();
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

  private long numberOf(long seq) {
    return numbers.computeIfAbsent(seq, ignored -> FeedRunTable.numberOf(view, flow.id(), seq));
  }
}
