package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TableRewrite;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A table is rewritten between a transaction's snapshot and its first read of that table. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RewriteCheckTest {
  private static final int SERVICE = 79;
  private static final String COUNT = "SELECT count(*) FROM note";

  private final String place = PostgresServer.newPlace();
  private final Database database =
      PostgresDatabase.open(
          place,
          new Schema(SERVICE, getClass(), List.of("001-note.sql")),
          InstantSource.system(),
          ignored -> {});

  /** What each attempt has counted. */
  private final List<Long> counts = new ArrayList<>();

  @BeforeEach
  void addNote() {
    database.write(tx -> tx.change("INSERT INTO note VALUES ('a', 1)"));
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void rewrite(String table) {
    database.write(tx -> tx.change(TableRewrite.of(table)));
  }

  private long countAfterRewriteOf(String table, Snapshot view) {
    view.exists("SELECT 1");
    if (counts.isEmpty()) {
      rewrite(table);
    }
    counts.add(view.one(COUNT, row -> row.integer(1)));
    return counts.getLast();
  }

  @Test
  void readIsRepeated() {
    long count = database.read(view -> countAfterRewriteOf("note", view));

    assertThat(count).isOne();
    assertThat(counts).containsExactly(0L, 1L);
  }

  @Test
  void writeThatReliedOnTheAbsenceIsRolledBack() {
    database.write(tx -> {
      tx.defer("INSERT INTO note VALUES ('b', ?)", 10 + countAfterRewriteOf("note", tx));
      return true;
    });

    List<Long> numbers =
        database.read(view -> view.list("SELECT size FROM note ORDER BY 1", row -> row.integer(1)));
    assertThat(numbers).containsExactly(1L, 11L);
  }

  @Test
  void exceptionThatTheAbsenceCausedDoesNotCount() {
    database.read(view -> {
      if (countAfterRewriteOf("note", view) == 0) {
        throw new IllegalStateException("there is no note");
      }
      return true;
    });

    assertThat(counts).containsExactly(0L, 1L);
  }

  @Test
  void readCommittedSeesTheRowsAtOnce() {
    database.writeReadCommitted(tx -> countAfterRewriteOf("note", tx));

    assertThat(counts).containsExactly(1L);
  }

  @Test
  void applicationsTableInTheSameSchemaRepeatsNothing() {
    database.write(tx -> tx.change("CREATE TABLE stock (item text)"));

    database.read(view -> countAfterRewriteOf("stock", view));

    assertThat(counts).containsExactly(1L);
  }

  @Test
  void frozenSchemaRefusesWhatItHasRead() {
    var frozen = FrozenSchema.open(place, SERVICE, Map.of());
    rewrite("note");

    assertThat(frozen.find(COUNT, row -> row.integer(1))).contains(0L);
    assertThatThrownBy(frozen::close)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContainingAll("the table note", "run the command again");
  }
}
