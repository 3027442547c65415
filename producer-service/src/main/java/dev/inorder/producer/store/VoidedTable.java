package dev.inorder.producer.store;

import dev.inorder.event.Digest;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;

/** The table {@code voided}. A void is bound to a digest, so it never applies to a rival event. */
public final class VoidedTable {
  private static final String ADD =
      """
      INSERT INTO voided (digest, flow_id, seq, actor, reason) VALUES (?, ?, ?, ?, ?)
      ON CONFLICT (digest) DO UPDATE SET known = 1\
      """;

  private static final String ANY = "SELECT 1 FROM voided ORDER BY digest LIMIT 1";
  private static final String SEQS =
      "SELECT DISTINCT seq FROM voided WHERE flow_id = ? AND known = 1 ORDER BY seq";
  private static final String FIND = "SELECT digest, actor, reason FROM voided WHERE digest IN (?)";
  private static final String REMOVE_RIVALS =
      "DELETE FROM voided WHERE flow_id = ? AND seq = ? AND digest <> ?";

  private VoidedTable() {}

  /** Also for a step that is not committed here: a restored producer may get it back. */
  public static void add(Transaction tx, ConsumerChanges.Intervened voided) {
    tx.change(
        ADD,
        voided.digest().value(),
        voided.flow().value(),
        voided.seq(),
        voided.by().actor(),
        voided.by().reason());
    removeRivals(tx, voided.flow(), voided.seq());
  }

  /** Forgets the voids of other events than the one that is committed at a step. */
  public static void removeRivals(Transaction tx, FlowId flow, long seq) {
    OutboxTable.findStep(tx, flow, seq)
        .flatMap(OutboxEntry::intact)
        .ifPresent(own -> tx.change(REMOVE_RIVALS, flow.value(), seq, own.digest().value()));
  }

  public static List<Long> seqs(Snapshot view, FlowId flow) {
    return view.list(SEQS, row -> row.integer(1), flow.value());
  }

  /** Like {@link #find(Snapshot, List)}, but opens no transaction while nothing is voided. */
  public static Map<Digest, Signature> find(Database database, List<OutboxEntry> entries) {
    return entries.isEmpty() || database.peek(ANY, ignored -> true).isEmpty()
        ? Map.of()
        : database.poll(view -> byDigest(view, entries), found -> !found.isEmpty());
  }

  /** Who voided which of the events. */
  public static Map<Digest, Signature> find(Snapshot view, List<OutboxEntry> entries) {
    return view.exists(ANY) ? byDigest(view, entries) : Map.of();
  }

  private static Map<Digest, Signature> byDigest(Snapshot view, List<OutboxEntry> entries) {
    var digests = entries.stream().map(entry -> entry.digest().value()).toList();
    return view.map(
        FIND,
        row -> new Digest(row.text(1)),
        row -> new Signature(row.text(2), row.text(3)),
        digests);
  }
}
