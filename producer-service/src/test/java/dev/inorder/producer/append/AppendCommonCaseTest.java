package dev.inorder.producer.append;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * The common case of {@code append} runs without {@code append_general}, and has the same results.
 */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendCommonCaseTest {
  private static final String DOOR =
      """
      type: door
      initial: shut
      states:
        shut: { on: { opened: open, knocked: shut, removed: gone } }
        open: { on: { passed: open, closed: shut, knocked: ajar }, after: { 2h: closed } }
        ajar: { on: { closed: shut, opened: open }, after: { 5h: closed } }
        gone: { final: true }
      events: { passed: { 2: {} } }
      """;
  private static final List<String> KINDS =
      List.of(
          "door.opened", "door.knocked", "door.passed", "door.closed", "door.removed", "log.line");

  private final AppendFixture fixture;

  AppendCommonCaseTest(@TempDir Path folder) throws SQLException {
    fixture = new AppendFixture(folder);
  }

  @AfterEach
  void close() throws SQLException {
    fixture.close();
  }

  /** The first character of its ID sends the twin's calls to the general function. */
  @Test
  void randomCallsMoveTwinFlowsAlike() throws SQLException {
    assertThat(fixture.register("door", DOOR)).isEqualTo(201);
    countGeneralCalls();
    var random = new Random(73);
    int appended = 0;
    for (int i = 0; i < 300; i++) {
      var flow = i / 15 + "";
      var kind = KINDS.get(random.nextInt(KINDS.size()));
      int schema = 1 + random.nextInt(2);
      var id = random.nextBoolean() ? "e" + i : null;
      var seq = random.nextInt(4) == 0 ? Long.valueOf(random.nextInt(4) - 1) : null;
      var expected = fixture.bySql(new Call("_twin" + flow, kind, "{}", null, seq, schema, null));
      var before = generalCalls();
      var result = fixture.bySql(new Call("main" + flow, kind, "{}", id, seq, schema, null));

      assertThat(result.replace("main", "_twin")).isEqualTo(expected);
      assertThat(stored("main" + flow)).isEqualTo(stored("_twin" + flow));
      if (!result.startsWith("IN")) {
        appended++;
        assertThat(generalCalls()).as(kind).isEqualTo(before);
      }
      fixture.column("UPDATE flow_state SET due_at = due_at + 36000000");
    }

    assertThat(appended).isGreaterThan(30);
    assertThat(
            fixture.column(
                """
                SELECT DISTINCT history = 'sha256:' || encode(sha256(convert_to(
                  concat(lag(history) OVER (PARTITION BY flow_id ORDER BY seq), body), 'UTF8')), 'hex') FROM outbox\
                """))
        .containsExactly("t");
  }

  @Test
  void flowIdsThatNeedEscapesKeepThem() throws SQLException {
    var ids = List.of("first", "a\"b", "a\\b", "a[]~ !#", "aé");
    ids.forEach(id -> fixture.bySql(Call.of(id, "log.line")));

    assertThat(fixture.column("SELECT body::json ->> 'flow_id' FROM outbox ORDER BY position"))
        .isEqualTo(ids);
  }

  @Test
  void typeOfAnEarlierReleaseWorksAndGetsItsStepsAtTheNextStart() throws SQLException {
    var current = fixture.column("SELECT pg_get_functiondef('append_rules'::regproc)").getFirst();
    fixture.column(current.replace("'any_step'", "'x'").replace("'steps'", "'y'"));
    fixture.column("UPDATE flow_type SET definition = definition");
    fixture.column(current);
    countGeneralCalls();
    var line = Call.of("L", "log.line");

    assertThat(List.of(line, line)).map(fixture::bySql).containsExactly("1", "2");
    fixture.producer.restart();

    assertThat(fixture.bySql(line)).isEqualTo("3");
    assertThat(generalCalls()).containsExactly("2");
  }

  private void countGeneralCalls() throws SQLException {
    var source = fixture.column("SELECT pg_get_functiondef('append_general'::regproc)").getFirst();
    fixture.column("CREATE SEQUENCE general_calls");
    fixture.column(source.replaceFirst("BEGIN", "BEGIN PERFORM nextval('general_calls');"));
  }

  private List<String> generalCalls() throws SQLException {
    return fixture.column("SELECT last_value FROM general_calls");
  }

  /** The seq, the state and the hours until the timeout. */
  private List<String> stored(String flow) throws SQLException {
    return fixture.column(
        "SELECT (seq, state, type, round((due_at / 1e3 - date_part('epoch', now())) / 3600)) FROM flow WHERE flow_id = '%s'"
            .formatted(flow));
  }
}
