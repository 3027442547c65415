package dev.inorder.system.handlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the SQL of repeats.md does when an operator empties a reader's tables. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RepeatRuleTest {
  private static final String FLOW = "order:42";
  private static final String ACCEPT = "INSERT INTO seen VALUES ('', '', now())";
  private static final String CLEAN_UP = "SET LOCAL seen.may_delete = on";
  private static final String RECORD = "SELECT record_event(?, ?, ?, 'id', 'k', '{}', ?, ?)";

  @AutoClose private final Connection reader;

  RepeatRuleTest() throws IOException, SQLException {
    reader = DriverManager.getConnection(PostgresServer.shared().url());
    run("CREATE SCHEMA \"%s\"; SET search_path = \"%<s\"".formatted(UUID.randomUUID()));
    run("CREATE TABLE stock (flow text);" + RepeatRule.snippets().getFirst());
    assertThat(read("shop", FLOW, "", 1, 2)).containsExactly("new", "new");
  }

  @Test
  void truncateAloneMakesTheReaderProcessTheReplay() throws SQLException {
    assertThat(read("shop", FLOW, "first", 1, 2)).containsExactly("replayed", "replayed");

    run("TRUNCATE stock");

    assertThat(read("shop", FLOW, "second", 1, 2, 1))
        .containsExactly("history", "history", "repeat");
  }

  @Test
  void truncateWaitsForAReaderThatOnlyDropsAMessage() throws SQLException {
    var schema = Jdbc.run(reader, "SHOW search_path").getFirst();
    run("BEGIN");
    assertThat(read("shop", FLOW, "", 1)).containsExactly("repeat");
    try (var operator = DriverManager.getConnection(PostgresServer.shared().url())) {
      assertThatThrownBy(
              () -> Jdbc.run(operator, "SET lock_timeout = 50; TRUNCATE " + schema + ".stock"))
          .hasMessageContainingAll("lock timeout", "LOCK seen");
    }
  }

  @Test
  void oneFlowIsRebuiltWhileOthersDropTheirRepeats() throws IOException, SQLException {
    read("shop", "other", "", 1);

    run(
        RepeatRule.snippets()
            .getLast()
            .replace("= true", "= true WHERE flow = '" + FLOW + "'")
            .replace("TRUNCATE stock", "DELETE FROM stock WHERE flow = '" + FLOW + "'"));

    assertThat(read("shop", FLOW, "first", 1, 2)).containsExactly("history", "history");
    assertThat(read("shop", "other", "", 1)).containsExactly("repeat");
  }

  @Test
  void readerThatLaggedStopsUntilAnOperatorDecidesAndIsRightAfterAnotherRebuild()
      throws SQLException {
    run("TRUNCATE stock");
    assertThat(read("shop", FLOW, "", 3)).containsExactly("new");

    assertThatThrownBy(() -> read("shop", FLOW, "first", 1))
        .hasMessageContainingAll("seq 1 of flow order:42", ACCEPT);

    run(ACCEPT);
    assertThat(read("shop", FLOW, "first", 1, 2, 3))
        .containsExactly("history", "history", "replayed");
    run("TRUNCATE stock");
    assertThat(read("shop", FLOW, "second", 1, 2, 3)).containsOnly("history");
  }

  @Test
  void repeatOfALaterEventAfterTheEmptyingStopsTheReaderToo() throws SQLException {
    run(ACCEPT + "; TRUNCATE stock");
    read("shop", FLOW, "", 2);

    assertThatThrownBy(() -> read("shop", FLOW, "first", 1))
        .hasMessageContaining("arrives after later events");
  }

  @Test
  void readerThatLaggedStopsAlsoWithoutARecordOfTheFlow() throws SQLException {
    run("TRUNCATE stock");
    assertThat(read("shop", "older", "", 3)).containsExactly("new");

    assertThatThrownBy(() -> read("shop", "older", "first", 1))
        .hasMessageContaining("seq 1 of flow older arrives after later events");
  }

  @Test
  void replayedMissAfterLaterEventsStopsNothing() throws SQLException {
    read("shop", FLOW, "", 4);

    assertThat(Jdbc.run(reader, RECORD, "shop", FLOW, "3", "first", "")).containsExactly("new");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM stock",
        "DELETE FROM stock WHERE flow = 'other'",
        "UPDATE seen SET is_outdated = true WHERE flow = 'typo'; DELETE FROM stock"
      })
  void deleteWithoutTheMarkingIsRefused(String sql) throws SQLException {
    run("TRUNCATE stock");
    read("shop", FLOW, "first", 1, 2);
    read("shop", "other", "", 1);

    assertThatThrownBy(() -> run(sql)).hasMessageContainingAll("would drop a replay", CLEAN_UP);

    assertThat(Jdbc.run(reader, "SELECT flow FROM stock")).hasSize(3);
  }

  @Test
  void readerAndCleanUpJobDeleteRowsAndRepeatsAreStillDropped() throws SQLException {
    run("BEGIN");
    read("shop", "other", "", 1);
    run("DELETE FROM stock WHERE flow = 'other'; COMMIT");
    run("BEGIN;" + CLEAN_UP + "; DELETE FROM stock; COMMIT");

    assertThat(Jdbc.run(reader, "SELECT flow FROM stock")).isEmpty();
    assertThat(read("shop", FLOW, "", 2, 3)).containsExactly("repeat", "new");
  }

  @Test
  void recreatedTableStopsTheReaderUntilTheRecordsAreMarked() throws IOException, SQLException {
    run(ACCEPT + "; DROP TABLE stock; CREATE TABLE stock AS SELECT 'seed'::text AS flow");

    assertThatThrownBy(() -> read("shop", FLOW, "first", 1)).hasMessageContaining("was recreated");
    assertThatThrownBy(() -> read("shop", "other", "", 1)).hasMessageContaining("was recreated");

    run(RepeatRule.snippets().getLast().replace("COMMIT;", trigger() + "COMMIT;"));
    assertThat(read("shop", "other", "", 1)).containsExactly("new");
    assertThat(read("shop", FLOW, "first", 1, 2)).containsOnly("history");
  }

  @Test
  void tableThatIsRecreatedWithItsTriggerStopsTheReplayUnlessItHasKeptItsRows()
      throws IOException, SQLException {
    run("DROP TABLE stock; CREATE TABLE stock (flow text);" + trigger());

    assertThatThrownBy(() -> read("shop", FLOW, "first", 1)).hasMessageContaining("was recreated");
    assertThatThrownBy(() -> read("shop", "other", "", 1)).hasMessageContaining("was recreated");

    run("UPDATE seen SET target = 'stock' WHERE target IS NOT NULL");
    assertThat(read("shop", FLOW, "first", 1, 2)).containsOnly("replayed");
  }

  private static String trigger() throws IOException {
    return RepeatRule.snippets().getFirst().strip().lines().toList().getLast();
  }

  @Test
  void flowOfAnotherSourceWithTheSameIdStopsNothing() throws SQLException {
    read("depot", FLOW, "", 1, 2, 3);
    run("TRUNCATE stock");
    read("depot", FLOW, "first", 1, 2, 3);

    assertThat(read("shop", FLOW, "first", 1, 2)).containsOnly("history");
  }

  private List<String> read(String source, String flow, String replay, int... seqs)
      throws SQLException {
    List<String> results = new ArrayList<>();
    for (int seq : seqs) {
      var isHistory = replay.isEmpty() ? "" : "true";
      results.addAll(Jdbc.run(reader, RECORD, source, flow, "" + seq, replay, isHistory));
      if (List.of("new", "history").contains(results.getLast())) {
        Jdbc.run(reader, "INSERT INTO stock VALUES (?)", flow);
      }
    }
    return results;
  }

  private void run(String sql) throws SQLException {
    Jdbc.run(reader, sql);
  }
}
