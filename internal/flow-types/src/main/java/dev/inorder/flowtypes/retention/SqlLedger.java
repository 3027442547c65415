package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.DeletionStore.ScanPosition;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The tables of the producer or of a consumer's source, with what holds their events right now. */
public interface SqlLedger {
  /** The table or view with the live events. */
  String table();

  /** How many ordered lists the stored events are in. */
  int scans();

  /** Runs a transaction that no new reader or subscription can slip past. */
  <T> T write(Function<Transaction, T> work);

  /** The next events of one list. In each flow they are in seq order. */
  List<StoredStep> after(Snapshot view, ScanPosition place, int limit);

  /** The first stored events of a flow. */
  List<StoredStep> first(Snapshot view, FlowId flow, int limit);

  /** The newest events, which retention leaves because new positions are counted from them. */
  List<StoredStep> newest(Snapshot view);

  Map<FlowId, Prefix> prefixes(Snapshot view, List<FlowId> flows);

  /** Deletes events with all that refers to them, and stores the new bases. */
  void delete(Transaction tx, List<Cut> cuts);

  /** Removes everything else that was derived from an erased flow's payloads. */
  void clear(Transaction tx, FlowId flow);

  /**
   * Writes what an erasure needs before its events are deleted. This is called outside
   * transactions.
   */
  void beginErasure(FlowId flow);

  /** Starts again the finished erasures that have left payloads. */
  default void reopenErasures() {}

  /**
   * Ends an erasure whose payloads are gone, in a transaction of its own. Returns false if more
   * have arrived.
   */
  boolean finish(FlowId flow);
}
