package dev.inorder.producer.retention;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.flowtypes.retention.Prefix;
import dev.inorder.flowtypes.retention.StoredStep;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.ReaderTable;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Says which events of the outbox somebody still needs.
 *
 * @param isRestored whether the producer waits for {@code resume}
 */
public record SqlOutboxHolds(Relay relay, boolean isRestored) {
  public enum Relay {
    OFF,
    PAIRED,
    /** The relay's former consumer may return, and its progress is no longer known. */
    DISPLACED
  }

  /** A consumer that was ahead may have applied other events, until its history is compared. */
  private static final String FLOWS =
      """
      SELECT flow_id, seq, state, amount, history, type, applied,
        (SELECT applied FROM ahead WHERE flow_id = flow.flow_id
          AND (ahead.history IS NULL OR (SELECT seq FROM erasure WHERE flow_id = flow.flow_id) > 0)) AS ahead,
        (SELECT seq FROM unsent WHERE flow_id = flow.flow_id ORDER BY seq LIMIT 1) AS unsent,
        (SELECT seq FROM diverged WHERE flow_id = flow.flow_id) AS diverged,
        (SELECT seq FROM erasure WHERE flow_id = flow.flow_id) AS erasure
      FROM flow WHERE flow_id IN (?)\
      """;

  private static final String HAD_READER =
      "SELECT 1 FROM audit WHERE entry LIKE '%\"act\":\"add_reader\"%' LIMIT 1";

  private static final String BEHIND =
      "SELECT flow_id, reader, applied FROM reader_flow WHERE flow_id IN (?)";

  /** A flow, and up to which seq the relay's consumer has both accepted and applied it. */
  private record Found(Base now, long relayed, boolean isDiverged, long keptFrom) {
    static Found read(Row row) {
      long applied = Math.max(row.integer("applied"), row.integer("ahead"));
      long unsent = row.integer("unsent");
      long erasure = row.integer("erasure");
      var now =
          new Base(
              new FlowId(row.text("flow_id")),
              row.optionalText("type"),
              row.integer("seq"),
              new Standing(row.text("state"), row.integer("amount")),
              History.of(row.optionalText("history")),
              erasure > 0);
      return new Found(
          now,
          unsent > 0 ? Math.min(applied, unsent - 1) : applied,
          row.integer("diverged") > 0,
          erasure > 0 ? erasure : Long.MAX_VALUE);
    }
  }

  /**
   * The readers, the slowest first, and by flow and reader the seq that one is known to be held at.
   */
  private record ReaderHolds(List<Reader> readers, Map<List<String>, Long> behind) {
    /** An event without a number waits for one, which its base needs. */
    Optional<Hold> hold(String type, StoredStep step, long number) {
      return readers.stream()
          .filter(reader -> reader.filter().matches(type))
          .filter(reader ->
              number == 0
                  || number > reader.progress().proven()
                  || step.seq()
                      > behind.getOrDefault(
                          List.of(step.flow().value(), reader.name()), Long.MAX_VALUE))
          .findFirst()
          .map(reader -> new Hold(Hold.By.READER, reader.name()))
          .or(() -> Optional.of(Hold.By.PRODUCER.hold()).filter(ignored -> number == 0));
    }
  }

  Map<FlowId, Prefix> prefixes(Snapshot view, List<FlowId> flows) {
    var ids = flows.stream().map(FlowId::value).toList();
    var bases = FlowBaseTable.findAll(view, flows);
    var readers =
        ReaderTable.allWithCopies(view).stream()
            .sorted(comparingLong(reader -> reader.progress().proven()))
            .toList();
    Map<List<String>, Long> behind =
        readers.isEmpty()
            ? Map.of()
            : view.map(
                BEHIND, row -> List.of(row.text(1), row.text(2)), row -> row.integer(3), ids);
    boolean isUnread = relay == Relay.OFF && readers.isEmpty() && !view.exists(HAD_READER);
    var reading = new ReaderHolds(readers, behind);
    Map<FlowId, Prefix> prefixes = new HashMap<>();
    for (var flow : view.list(FLOWS, Found::read, ids)) {
      var base = Optional.ofNullable(bases.get(flow.now.flowId()));
      // A refill puts a base into the outbox at a new position. Readers are compared with the
      // number of the deleted event that it stands for, or they would hold it back for no reason.
      ToLongFunction<StoredStep> number =
          step ->
              base.filter(stored -> stored.base().seq() == step.seq())
                  .map(FlowBaseTable.NumberedBase::number)
                  .orElse(step.number());
      prefixes.put(
          flow.now.flowId(),
          new Prefix(
              flow.now,
              base.map(FlowBaseTable.NumberedBase::base),
              flow.keptFrom,
              step ->
                  ofRelay(flow, step)
                      .or(() -> isUnread ? untilFirstReader(flow, step) : Optional.empty())
                      .or(() ->
                          flow.now
                              .type()
                              .flatMap(
                                  type -> reading.hold(type, step, number.applyAsLong(step))))));
    }
    return prefixes;
  }

  /** An erasure does not wait, nor does an event that an earlier relay has delivered. */
  private static Optional<Hold> untilFirstReader(Found flow, StoredStep step) {
    return Optional.of(Hold.By.NO_READER.hold())
        .filter(ignored -> !flow.now.isErased() && step.seq() > flow.relayed);
  }

  /** Only a relay delivers the built-in flow. */
  private Optional<Hold> ofRelay(Found flow, StoredStep step) {
    if (isRestored) {
      return Optional.of(Hold.By.RESTORED.hold());
    }
    if (relay == Relay.OFF && flow.now.type().isPresent()) {
      return Optional.empty();
    }
    if (flow.isDiverged) {
      return Optional.of(Hold.By.DIVERGED.hold());
    }
    return step.seq() > flow.relayed || relay == Relay.DISPLACED
        ? Optional.of(Hold.By.RELAY.hold())
        : Optional.empty();
  }
}
