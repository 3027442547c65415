package dev.inorder.producer.append;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Limits;
import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** The same appends have the same results over HTTP and in SQL. */
@ParameterizedClass
@EnumSource
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendContractTest {
  private static final Call PLACED = Call.of("order:1", "order.placed");
  private static final Call ADDED = Call.of("order:1", "order.item.added");
  private static final Call PAID = Call.of("order:1", "order.paid");
  private static final Call LINE = Call.of("L", "log.line");

  enum Way {
    HTTP,
    SQL
  }

  private final Way way;
  private final AppendFixture fixture;

  AppendContractTest(Way way, @TempDir Path folder) throws SQLException {
    this.way = way;
    this.fixture = new AppendFixture(folder);
  }

  @AfterEach
  void close() throws SQLException {
    fixture.close();
  }

  @Test
  void eventsAreNumberedAndMoveTheFlow() {
    assertThat(List.of(PLACED, ADDED, ADDED.expecting(2), PAID.id("p"), LINE, LINE))
        .map(this::append)
        .containsExactly("1", "2", "3", "4", "1", "2");

    assertThat(fixture.producer.get("/flows/order:1").body())
        .contains("\"seq\":4", "\"state\":\"paid\"", "\"type\":\"order\"");
    assertThat(fixture.producer.get("/flows/L").body()).contains("\"state\":\"open\"");
    assertThat(fixture.claim().json().path("events")).hasSize(6);
  }

  @Test
  void retryReturnsTheRecordedSeqAndAnyDifferenceIsAConflict() throws SQLException {
    var first = PLACED.id("e").payload("{\"b\":1.0,\"a\":2}");
    append(first);
    append(PAID);

    assertThat(append(first.payload("{ \"a\": 2e0, \"b\": 1.0 }"))).isEqualTo("1");
    assertThat(append(first.expecting(0))).isEqualTo("1");
    assertThat(
            List.of(
                first.payload("{\"b\":1,\"a\":2}"),
                first.expecting(1),
                PAID.id("e"),
                Call.of("order:2", "order.placed").id("e")))
        .map(this::append)
        .zipSatisfy(
            List.of("payload/b", "expected_seq", "kind", "flow_id"),
            (result, member) ->
                assertThat(result)
                    .startsWith("IN409")
                    .contains("at seq 1 of flow order:1 with a different " + member));
    assertThat(fixture.column("SELECT count(*) FROM outbox")).containsExactly("2");
  }

  @Test
  void conflictNamesTheSameMemberInSqlAndOverHttp() throws SQLException {
    var stored =
        "{'a':[1,{'b/c':'secret'}],'m':1.0,'n':'\\u0000','z':'%s'}".formatted("x".repeat(9000));
    append(LINE.id("first"));
    append(LINE.id("e").payload(stored.replace('\'', '"')));

    var members =
        Map.of(
            "{}", "a",
            "{'a':{}}", "a",
            "{'A':1}", "A",
            "{'a':[1]}", "a/1",
            "{'a':[[],2]}", "a/0",
            "{'a':[1,{'b/c':null}]}", "a/1/b~1c",
            "{'a':[1,{'b/c':'secret'},3]}", "a/2",
            "{'a':[1,{'b/c':'secret'}],'m':1}", "m",
            "{'a':[1,{'b/c':'secret'}],'m':1.0,'n':'\\u0000','y':1}", "y");
    members.forEach((text, member) -> {
      var payload = text.replace('\'', '"');
      var message =
          "event e was already committed at seq 2 of flow L with a different payload/" + member;
      var body =
          "{\"event_id\":\"e\",\"kind\":\"%s\",\"payload\":%s}".formatted(LINE.kind(), payload);
      assertThat(append(LINE.id("e").payload(payload)))
          .startsWith("IN409")
          .containsPattern(message + "(?!/)");
      assertThat(fixture.producer.post("/flows/L/advance", body).json().path("detail").asText())
          .isEqualTo(message + "; nothing was written");
    });
  }

  @Test
  void archivedEventKeepsItsId() throws SQLException {
    append(LINE.id("old"));
    fixture.column(
        """
        WITH moved AS (DELETE FROM outbox_log RETURNING *) INSERT INTO typed_archive
        SELECT position, event_id, flow_id, seq, committed_at, accepted_at, history, body FROM moved\
        """);

    assertThat(append(LINE.id("old"))).isEqualTo("1");
    assertThat(append(LINE.id("old").payload("{\"a\":1}"))).startsWith("IN409");
  }

  @Test
  void staleSeqIsReportedBeforeAnIllegalTransition() {
    assertThat(append(PAID.expecting(3)))
        .contains("IN412", "expected_seq is 3, but flow order:1 is at seq 0");
    append(PLACED);

    assertThat(append(PLACED.expecting(0).id("x")))
        .contains("IN412", "expected_seq is 0, but flow order:1 is at seq 1");
    assertThat(append(PAID.expecting(1))).isEqualTo("2");
  }

  @Test
  void illegalTransitionNamesTheCauseAndWritesNothing() throws SQLException {
    assertThat(append(PAID))
        .contains(
            "IN422", "order.paid is not legal in state new; the legal events are order.placed");
    assertThat(fixture.column("SELECT 1 FROM flow UNION SELECT 1 FROM flow_type_event")).isEmpty();
    append(PLACED);
    assertThat(append(Call.of("order:1", "order.lost")))
        .contains("IN422", "the legal events are order.item.added, order.paid");
    assertThat(append(Call.of("order:1", "log.line")))
        .contains("IN422", "has type order and cannot take log.line");
    append(PAID);
    assertThat(append(PAID.id("again"))).contains("IN422", "is in the final state paid");
    fixture.producer.commit("A", 1);
    assertThat(append(Call.of("A", "log.line"))).contains("IN422", "has the built-in type");
    assertThat(fixture.column("SELECT count(*) FROM outbox")).containsExactly("3");
  }

  @Test
  void invalidArgumentsAreNamed() throws SQLException {
    assertInvalid(Call.of("x".repeat(256), "log.line"), "flow_id");
    assertInvalid(Call.of("L", "nothing.line"), "unknown flow type nothing");
    for (var id : List.of("", "..", "a\nb", "a\u0085", "é".repeat(256))) {
      assertInvalid(LINE.id(id), "event_id");
    }
    for (var kind :
        List.of("log.", "log.a b", "log.\"", "log.é", "log." + "x".repeat(125), "log")) {
      assertInvalid(Call.of("L", kind), "kind");
    }
    assertInvalid(LINE.expecting(-1), "expected_seq");
    assertInvalid(LINE.schema(0), "schema");
    assertInvalid(LINE.schema(65_536), "schema");
    assertInvalid(PLACED.schema(2), "known schema version", "[1, 3]");
    assertThat(fixture.column("SELECT 1 FROM flow")).isEmpty();
  }

  @Test
  void invalidPayloadsAreRefused() {
    assertInvalid(LINE.payload("[]"), "object");
    assertInvalid(LINE.payload("{\"a\":"), "JSON");
    assertInvalid(LINE.payload("{\"a\":\"\\ud800\"}"), "surrogate");
    assertInvalid(LINE.payload("{\"a\":[{\"same\":1,\"\\u0073ame\":1}]}"), "same", "twice");
    for (var number : List.of("1e400", "1e-400", "[-1e131000]", "9".repeat(401))) {
      assertInvalid(LINE.payload("{\"a\":" + number + "}"), "400 digits");
    }
    assertInvalid(LINE.payload("{\"a\":1e9999999999}"));
    assertInvalid(LINE.payload(nested(31, "[{}]")), "32 levels");
    assertInvalid(LINE.payload(nested(31, "[[]]")), "32 levels");
    assertInvalid(LINE.payload(nested(32, "{}")), "32 levels");
    assertInvalid(LINE.payload("{\"a\":" + "[".repeat(30_000) + "]".repeat(30_000) + "}"));
  }

  @Test
  void valuesAtTheLimitsAreAccepted() throws SQLException {
    var frame =
        """
        {"event_id":"e","flow_id":"L","kind":"log.line","payload":{"a":""},"schema":1,"seq":1}\
        """;
    var largest = "é" + "x".repeat(Limits.TYPED_EVENT_BYTES - frame.length() - 2);
    assertInvalid(LINE.id("e").payload("{\"a\":\"x" + largest + "\"}"), "262144");

    assertThat(
            List.of(
                LINE.id("e").payload("{\"a\":\"" + largest + "\"}"),
                LINE.payload(nested(30, "[{}]")),
                LINE.payload(nested(31, "[1]")),
                LINE.payload("{\"a\":[-1e399,1e-399]}").id("😀".repeat(255)).schema(65_535),
                Call.of("L", "log." + "x".repeat(124))))
        .map(this::append)
        .containsExactly("1", "2", "3", "4", "5");
    assertThat(fixture.column("SELECT max(octet_length(body)) FROM outbox"))
        .containsExactly("262144");
  }

  @Test
  void traceparentIsKeptUnlessItIsMalformed() throws SQLException {
    var ids = "-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    var zeros = "00-" + "0".repeat(32) + ids.substring(33);
    List.of("00" + ids, "cc" + ids + "-more", "00" + ids + "-more", "ff" + ids, zeros, "junk")
        .forEach(header -> append(LINE.trace(header)));

    assertThat(fixture.column("SELECT coalesce(traceparent, '') FROM outbox ORDER BY seq"))
        .containsExactly("00" + ids, "00" + ids, "", "", "", "");
  }

  @Test
  void typeWithAnEventAllowsOnlyAdditions() {
    append(PLACED);

    assertThat(fixture.register("order", "type: order")).isEqualTo(409);
    var longer = AppendFixture.ORDER.replace("paid: paid }", "paid: paid, noted: placed }");
    assertThat(fixture.register("order", longer)).isEqualTo(200);
    assertThat(append(Call.of("order:1", "order.noted"))).isEqualTo("2");
  }

  @Test
  void restoredProducerRefusesNewEventsButRecognisesRetries() throws SQLException {
    append(LINE.id("before"));
    fixture.column("UPDATE epoch SET incarnation = 'another database'");
    fixture.producer.restart();

    assertThat(append(LINE)).contains("IN503", "./inorder resume");
    assertThat(append(LINE.id("before"))).isEqualTo("1");
    fixture.producer.post("/epoch", "{\"actor\":\"ann\",\"reason\":\"checked\"}");
    assertThat(append(LINE)).isEqualTo("2");
  }

  private static String nested(int levels, String innermost) {
    return "{\"a\":".repeat(levels) + innermost + "}".repeat(levels);
  }

  private void assertInvalid(Call call, String... parts) {
    var result = append(call);
    assertThat(result).startsWith("IN400");
    List.of(parts).forEach(part -> assertThat(result).contains(part));
  }

  private String append(Call call) {
    return way == Way.HTTP ? fixture.byHttp(call) : fixture.bySql(call);
  }
}
