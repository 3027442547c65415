package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.inorder.client.NewEvent;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.InorderOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The embedded node's plain statement has the guards and results of the function. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
@Tag("one-boot")
class PlainAppendIT extends Applications {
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
      List.of("door.opened", "door.knocked", "door.passed", "door.closed", "parcel.sent");
  private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
  private static final String SEQUENCE = "outbox.outbox_position_seq";

  @SuppressWarnings("NullAway.Init")
  private ConfigurableApplicationContext context;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(folder.resolve("flows/door.yaml"), DOOR);
    // Many applications set this, which leaves it to the server to find the parameters' types.
    context =
        start(
            database,
            "--inorder.handlers.enabled=false",
            "--spring.datasource.hikari.data-source-properties.stringtype=unspecified");
  }

  /** The first character of its ID sends the twin's events to the function. */
  @Test
  void randomAppendsLeaveTwinFlowsTheSameRows() {
    var random = new Random(60);
    int appended = 0;
    for (int i = 0; i < 300; i++) {
      var event =
          NewEvent.of("main" + i / 12, KINDS.get(random.nextInt(KINDS.size())), "{\"é\":[1.50]}")
              .withSchema(1 + random.nextInt(2));
      event =
          random.nextBoolean() ? event.withEventId("main-" + (i - random.nextInt(8) / 7)) : event;
      event = random.nextInt(4) == 0 ? event.withExpectedSeq(random.nextInt(3)) : event;
      event = random.nextBoolean() ? event.withTraceparent(TRACE) : event;
      var twin =
          new NewEvent(
              event.flowId().replace("main", "_twin"),
              event.kind(),
              event.payload(),
              event.eventId() == null ? null : event.eventId().replace("main", "_twin"),
              event.expectedSeq(),
              event.schema(),
              event.traceparent());

      var expected = result(twin);
      assertThat(result(event).replace("main", "_twin")).isEqualTo(expected);
      assertThat(stored(event.flowId())).isEqualTo(stored(twin.flowId()));
      appended += expected.matches("\\d+") ? 1 : 0;
      database.jdbc().execute("UPDATE outbox.flow_state SET due_at = due_at + 36000000");
    }

    assertThat(fast()).isGreaterThan(40).isGreaterThan(appended * 3 / 4);
    assertThat(
            database.rows(
                """
                SELECT DISTINCT history = 'sha256:' || encode(sha256(convert_to(
                  concat(lag(history) OVER (PARTITION BY flow_id ORDER BY seq), body), 'UTF8')), 'hex')
                  AND (body::json ->> 'event_id') = event_id FROM outbox.outbox\
                """))
        .containsExactly("t");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM outbox.flow_type_event",
        "UPDATE outbox.epoch SET stamp = 'other'",
        "SELECT setval('" + SEQUENCE + "', 1)",
        "UPDATE outbox.outbox_unqueued SET is_closed = true",
        "UPDATE outbox.outbox_unqueued SET after_position = 1000",
        "SELECT FROM outbox.outbox_unqueued FOR UPDATE",
        "UPDATE outbox.flow_state SET type = 'door'",
        "SET LOCAL TRANSACTION ISOLATION LEVEL SERIALIZABLE",
        "INSERT INTO outbox.typed_archive (position, event_id, flow_id, seq, body) SELECT 0, 'again', 'A', 9, replace(body, event_id, 'again') FROM outbox.outbox_log LIMIT 1"
      })
  void failedGuardLeavesTheAppendToTheFunction(String change) {
    int before = warmUp();

    result(change, NewEvent.of("A", "parcel.sent", "{}").withEventId("again"));

    assertThat(fast()).isEqualTo(before);
    assertThat(database.rows("SELECT DISTINCT kind FROM outbox.flow_type_event"))
        .containsExactly("parcel.sent");
  }

  @Test
  void restoredDatabaseRefusesTheAppend() {
    warmUp();

    assertThat(
            result(
                "UPDATE outbox.epoch SET restored_at = 1, restored = 'a test', stamp = outbox.epoch_stamp(pg_current_xact_id()::xid, tableoid)",
                sent("A")))
        .contains("restore");
  }

  @Test
  void changedTimeoutAppliesToTheNextAppend() throws IOException {
    List.of("A", "B", "C").forEach(flow -> result(NewEvent.of(flow, "door.opened", "{}")));
    assertThat(fast()).isPositive();
    Files.writeString(folder.resolve("flows/door.yaml"), DOOR.replace("2h", "9h"));
    start(database, "--inorder.handlers.enabled=false");
    int before = fast();

    List.of("D", "E").forEach(flow -> result(NewEvent.of(flow, "door.opened", "{}")));

    assertThat(fast()).isEqualTo(before + 2);
    assertThat(List.of("C", "D", "E"))
        .map(flow -> stored(flow).get(0))
        .containsExactly("(1,open,door,2)", "(1,open,door,9)", "(1,open,door,9)");
  }

  @Test
  void positionsOfACachedSequenceAscendAndTheSearchPathStays() {
    database.jdbc().execute("ALTER SEQUENCE " + SEQUENCE + " CACHE 20");
    int before = warmUp();
    database.jdbc().execute("SELECT outbox.append('A', 'parcel.sent', '{}')");

    var path =
        context
            .getBean(TransactionTemplate.class)
            .execute(status -> {
              context.getBean(InorderOutbox.class).append(sent("A"));
              return context
                  .getBean(JdbcTemplate.class)
                  .queryForObject("SHOW search_path", String.class);
            });

    assertThat(fast()).isEqualTo(before + 1);
    assertThat(path).isEqualTo("\"$user\", public");
    assertThat(database.rows("SELECT seq FROM outbox.outbox_log ORDER BY position"))
        .containsExactly("1", "2", "3", "4", "5");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failedGuardLeavesTheApplicationsSequencesAlone(boolean hasId) {
    warmUp();
    var jdbc = context.getBean(JdbcTemplate.class);
    jdbc.execute("ALTER SEQUENCE " + SEQUENCE + " CACHE 20; CREATE SEQUENCE own");
    jdbc.execute("UPDATE outbox.outbox_unqueued SET is_closed = true");

    var last =
        context
            .getBean(TransactionTemplate.class)
            .execute(status -> {
              jdbc.execute("SELECT nextval('own')");
              context
                  .getBean(InorderOutbox.class)
                  .append(hasId ? sent("A").withEventId("x") : sent("A"));
              return jdbc.queryForObject("SELECT currval('own')", Long.class);
            });

    assertThat(last).isOne();
  }

  @Test
  void overlappingSerializableAppendsToOtherFlowsBothCommit() {
    warmUp();
    result(sent("B"));
    var serializable = "SET LOCAL TRANSACTION ISOLATION LEVEL SERIALIZABLE";
    var appended = new CyclicBarrier(2);
    Function<String, String> append =
        flow ->
            flow
                + context
                    .getBean(TransactionTemplate.class)
                    .execute(status -> {
                      context.getBean(JdbcTemplate.class).execute(serializable);
                      long seq = context.getBean(InorderOutbox.class).append(sent(flow));
                      assertThatCode(() -> appended.await(1, TimeUnit.MINUTES))
                          .doesNotThrowAnyException();
                      return seq;
                    });

    var other = CompletableFuture.supplyAsync(() -> append.apply("B"));

    assertThat(List.of(append.apply("A"), other.join())).containsExactly("A4", "B2");
  }

  @Test
  void retryAfterTheCommitGetsItsSeq() {
    warmUp();
    var event = sent("A").withEventId("same");

    assertThat(List.of(result(event), result(event))).containsExactly("4", "4");
  }

  @Test
  void retryThatWaitsForTheFirstAttemptGetsItsSeq() throws SQLException {
    warmUp();

    assertThat(raceWith("A", sent("A").withEventId("same"))).isEqualTo("4");
    assertThat(database.rows("SELECT seq FROM outbox.flow_state")).containsExactly("4");
  }

  @Test
  void idThatAnotherFlowTakesMeanwhileIsRefusedAndMovesNothing() throws SQLException {
    warmUp();

    assertThat(raceWith("B", sent("A").withEventId("same"))).contains("event same was");
    assertThat(stored("A").get(0)).startsWith("(3,");
  }

  @Test
  void loginThatCanBecomeAnUntrustedRoleKeepsTheFunction() {
    var role = database.name() + "_clerk";
    PostgresServer.shared().query("CREATE ROLE %s ROLE %s".formatted(role, database.name()));
    database
        .jdbc()
        .execute(
            "GRANT USAGE ON SCHEMA outbox TO %s; GRANT EXECUTE ON FUNCTION outbox.append_validated TO %<s"
                .formatted(role));

    assertThat(
            List.of(
                result(sent("A")), result(sent("A")), result("SET LOCAL ROLE " + role, sent("A"))))
        .containsExactly("1", "2", "3");
    assertThat(fast()).isZero();
  }

  /** Appends while another transaction, which commits later, has the ID {@code same} in a flow. */
  private String raceWith(String flow, NewEvent event) throws SQLException {
    try (Connection other = database.source().getConnection();
        var statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute(
          "SELECT outbox.append('%s', 'parcel.sent', '{}', event_id => 'same')".formatted(flow));
      var result = CompletableFuture.supplyAsync(() -> result(event));
      eventually(() ->
          assertThat(
                  database.rows(
                      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE 'WITH guard%'"))
              .hasSize(1));
      other.commit();
      return result.join();
    }
  }

  /** Gives flow A three events, and returns the count of fast appends. */
  private int warmUp() {
    assertThat(List.of("A", "A", "A"))
        .map(flow -> result(sent(flow)))
        .containsExactly("1", "2", "3");
    assertThat(fast()).isPositive();
    return fast();
  }

  private static NewEvent sent(String flow) {
    return NewEvent.of(flow, "parcel.sent", "{}");
  }

  private String result(NewEvent event) {
    return result("", event);
  }

  /** The seq, or the message of the refusal. */
  private String result(String before, NewEvent event) {
    try {
      return String.valueOf(
          context
              .getBean(TransactionTemplate.class)
              .<Long>execute(status -> {
                context.getBean(JdbcTemplate.class).execute(before);
                return context.getBean(InorderOutbox.class).append(event);
              }));
    } catch (EventRefusedException e) {
      return String.valueOf(e.getMessage());
    }
  }

  private int fast() {
    return (int) context.getBean(MeterRegistry.class).counter("inorder.appends.fast").count();
  }

  /** The flow with the hours until its timeout, and then its events. */
  private List<String> stored(String flow) {
    return database.rows(
        """
        SELECT text FROM (
          SELECT 0, (seq, state, type, round((due_at / 1e3 - date_part('epoch', now())) / 3600))::text
          FROM outbox.flow WHERE flow_id = '%s'
          UNION ALL SELECT seq, (regexp_replace(body, '.*,"kind"', ''), traceparent, accepted, committed_at > 0)::text
          FROM outbox.outbox WHERE flow_id = '%<s'
        ) AS stored (place, text) ORDER BY place\
        """
            .formatted(flow));
  }
}
