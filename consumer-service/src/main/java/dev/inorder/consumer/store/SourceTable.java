package dev.inorder.consumer.store;

import dev.inorder.consumer.model.UnknownSource;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/** The table {@code source} names the inbox's producer. */
public final class SourceTable {
  private static final String FIND = "SELECT source FROM source WHERE one = 1";
  private static final String LABEL = "SELECT coalesce(name, source) FROM source WHERE one = 1";
  private static final String SETTLE =
      "UPDATE source SET source = ? WHERE one = 1 AND source IS NULL";

  private SourceTable() {}

  public static Optional<SourceId> find(Snapshot view) {
    return view.one(FIND, row -> row.optionalText(1)).map(SourceId::new);
  }

  /** What handlers call the source: its name if it has one, and otherwise its ID. */
  public static Optional<String> label(Snapshot view) {
    return view.one(LABEL, row -> row.optionalText(1));
  }

  /** Writes down whose events these are; whether that is new. */
  public static boolean settle(Transaction tx, SourceId source) {
    return tx.change(SETTLE, source.value()) == 1;
  }

  /**
   * Returns whether a sender has named the source that the inbox already belongs to.
   *
   * @throws UnknownSource if the inbox belongs to another one
   */
  public static boolean require(Snapshot view, Optional<SourceId> named) {
    var own = named.flatMap(ignored -> find(view));
    if (own.isPresent() && !own.equals(named)) {
      throw new UnknownSource("this inbox does not belong to source " + named.orElseThrow());
    }
    return own.isPresent();
  }
}
