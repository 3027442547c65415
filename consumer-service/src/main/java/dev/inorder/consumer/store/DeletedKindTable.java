package dev.inorder.consumer.store;

import dev.inorder.flowtypes.retention.Cut;
import dev.inorder.flowtypes.retention.SqlCuts;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.List;

/** The kinds of which retention has deleted events in one source. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class DeletedKindTable {
  private static final int MOST = 1_000;

  private static final String ADD_FROM =
      """
      INSERT INTO deleted_kind (kind) SELECT DISTINCT kind FROM %s
      WHERE (SELECT count(*) FROM deleted_kind) <= %d ON CONFLICT DO NOTHING\
      """;

  private static final Sql ADD =
      new Sql(
          ADD_FROM.formatted(
              "(SELECT kind FROM effect WHERE flow_id = ? AND seq BETWEEN ? AND ?)", MOST),
          ADD_FROM.formatted(
              "unnest(%s) AS kind".formatted(SqlCuts.found("effect", "kind")), MOST));

  private DeletedKindTable() {}

  /** Notes the kinds in the cuts, whose effects must still be stored. An erasure leaves no note. */
  public static void add(Transaction tx, List<Cut> cuts) {
    tx.changeEach(
        ADD, SqlCuts.ranges(cuts.stream().filter(cut -> !cut.base().isErased()).toList()));
  }

  /** Returns the kinds, or a wildcard if there were too many to note. */
  public static List<String> all(Snapshot view) {
    var kinds = view.list("SELECT kind FROM deleted_kind LIMIT ?", row -> row.text(1), MOST + 1);
    return kinds.size() > MOST ? List.of("*") : kinds;
  }
}
