package dev.inorder.producer.feed.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.feed.Numbering;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SharedNumberingTest {
  private static final String NUMBERED =
      """
      SELECT event_id FROM feed_run, generate_series(0, length - 1) AS step, outbox_log
      WHERE position = first_position + step ORDER BY first_number + step\
      """;

  private final String url = PostgresServer.newPlace();
  private final Database database =
      PostgresDatabase.open(url, ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {});
  private final SharedNumbering numbering = new SharedNumbering(database);
  private final List<Connection> sessions = new ArrayList<>();

  @AfterEach
  void close() throws SQLException {
    for (var session : sessions) {
      session.close();
    }
    database.close();
  }

  @Test
  void lateCommitIsNumberedAfterTheOthersAndDelaysNone() throws SQLException {
    var slow = append(open(), "slow");
    append(open(), "rolled back").rollback();
    append(open(), "quick").commit();
    assertThat(numbering.catchUp()).isEqualTo(1);

    slow.commit();
    append(slow, "next").commit();

    assertThat(new SharedNumbering(database).catchUp()).isEqualTo(3);
    assertThat(numbered()).containsExactly("quick", "slow", "next");
  }

  /** The snapshot does not list a transaction whose ID is above every finished one. */
  @Test
  void holeOfATransactionThatBeganLastIsFilled() throws SQLException {
    var older = open();
    execute(older, "SELECT pg_current_xact_id()");
    var younger = append(open(), "younger");
    append(older, "older").commit();
    assertThat(numbering.catchUp()).isEqualTo(1);

    younger.commit();

    assertThat(numbering.catchUp()).isEqualTo(2);
  }

  @Test
  void longTransactionKeepsOneSpanHoweverManyRollBack() throws SQLException {
    var slow = append(open(), "slow");
    var session = open();
    for (int i = 0; i < 30; i++) {
      append(session, "lost" + i).rollback();
      append(session, "kept" + i).commit();
      numbering.catchUp();
    }
    var spans =
        database.read(view ->
            view.one(
                "SELECT open_spans FROM feed_run ORDER BY first_number DESC LIMIT 1",
                row -> row.text(1)));
    assertThat(OpenSpans.parse(spans, 0).spans()).hasSizeBetween(1, 10);

    slow.commit();

    assertThat(numbering.catchUp()).isEqualTo(31);
  }

  @Test
  void spanWiderThanOneStatementIsSearchedWhole() throws SQLException {
    var slow = open();
    var session = open();
    for (int i = 0; i < 4; i++) {
      append(slow, "slow" + i);
      execute(
          session,
          "SELECT setval(pg_get_serial_sequence('outbox_log', 'position'), %d)"
              .formatted((i + 1) * 99_999L));
      append(slow, "far" + i);
      append(session, "quick" + i).commit();
      assertThat(numbering.catchUp()).isEqualTo(i + 1);
    }
    slow.commit();

    assertThat(numbering.catchUp()).isEqualTo(12);
    assertThat(numbered()).doesNotHaveDuplicates().hasSize(12);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void interleavedTransactionsAreNumberedOnceAndAfterWhatWasCommittedBeforeThem(long seed)
      throws SQLException {
    var random = new Random(seed);
    var replicas = List.of(numbering, new SharedNumbering(database));
    Map<Connection, List<String>> open = new HashMap<>();
    Map<String, Integer> committedBefore = new HashMap<>();
    List<String> committed = new ArrayList<>();
    int fastRuns = 0;
    for (int i = 0; i < 5; i++) {
      open();
    }
    for (int step = 0; step < 600; step++) {
      // Quiet periods let the fast path run, beside whatever transactions are open.
      var session = sessions.get(random.nextInt(step / 100 % 3 == 2 ? 1 : sessions.size()));
      var own = open.computeIfAbsent(session, ignored -> new ArrayList<>());
      int action = random.nextInt(10);
      if (action < 4) {
        append(session, "e" + step);
        own.add("e" + step);
        committedBefore.put("e" + step, committed.size());
      } else if (action < 7) {
        session.commit();
        committed.addAll(own);
        own.clear();
      } else if (action < 8) {
        session.rollback();
        own.clear();
      } else if (random.nextInt(3) == 0) {
        assertThat(replicas.get(action % 2).catchUp()).isEqualTo(committed.size());
      } else {
        var replica = replicas.get(random.nextInt(8) / 7);
        var progress = replica.poll(/* isExpected= */ random.nextBoolean());
        fastRuns += progress.read().isPresent() ? 1 : 0;
        assertThat(progress.hasMore() ? replica.poll(true).head() : progress.head())
            .isEqualTo(committed.size());
      }
    }
    assertThat(fastRuns).isPositive();
    numbering.catchUp();

    var numbered = numbered();
    assertThat(numbered).containsExactlyInAnyOrderElementsOf(committed);
    for (int i = 0; i < numbered.size(); i++) {
      assertThat(
              numbered
                  .subList(0, i)
                  .containsAll(
                      committed.subList(0, committedBefore.getOrDefault(numbered.get(i), -1))))
          .isTrue();
    }
  }

  @Test
  void fastPathRunsBesideAnOpenHoleAndYieldsOnceItIsFilled() throws SQLException {
    var slow = append(open(), "slow");
    append(open(), "a").commit();
    numbering.catchUp();
    // Another test's transaction that ends on the same server also fails the guard.
    var session = open();
    await()
        .until(() -> {
          append(session, "b" + numbered().size()).commit();
          return numbering.poll(true).read().isPresent();
        });

    slow.commit();
    append(slow, "next").commit();

    assertThat(numbering.poll(true).read()).isEmpty();
    assertThat(numbered()).endsWith("slow", "next");
  }

  @Test
  void fastPathStopsAtAHoleAndLeavesItToTheNextPoll() throws SQLException {
    append(open(), "a").commit();
    numbering.catchUp();
    append(open(), "b").commit();
    var slow = append(open(), "slow");
    append(open(), "c").commit();

    assertThat(numbering.poll(true)).extracting("head", "hasMore").containsExactly(2L, true);
    assertThat(numbering.poll(true)).isEqualTo(Numbering.Progress.to(3));
    slow.commit();
    assertThat(numbering.poll(true)).isEqualTo(Numbering.Progress.to(4));
    assertThat(numbered()).containsExactly("a", "b", "c", "slow");
  }

  /** After a restore, the same number may belong to another position. */
  @Test
  void fastPathDoesNotContinueARunThatWasReplaced() throws SQLException {
    append(open(), "a").commit();
    numbering.catchUp();
    var restore = append(open(), "b");
    execute(
        restore,
        "DELETE FROM outbox_log WHERE event_id = 'a'; UPDATE feed_run SET first_position = 2, token = 'other', open_spans = '2'");
    restore.commit();

    assertThat(numbering.poll(true).head()).isOne();
    assertThat(numbered()).containsExactly("b");
  }

  /** The helper takes positions as an older replica does, without looking at the sequence. */
  @Test
  void eventThatACachedSequenceStrandedIsNumberedAtTheNextStart() throws SQLException {
    var first = open();
    execute(first, "ALTER SEQUENCE outbox_position_seq CACHE 20");
    append(first, "a").commit();
    append(open(), "b").commit();
    numbering.catchUp();
    append(first, "stranded").commit();

    assertThat(new SharedNumbering(database).catchUp()).isEqualTo(3);
    assertThat(new SharedNumbering(database).catchUp()).isEqualTo(3);
    assertThat(numbered()).containsExactly("a", "b", "stranded");
  }

  @Test
  void strandedEventDoesNotWaitForAnUnrelatedTransaction() throws SQLException {
    var first = open();
    execute(first, "ALTER SEQUENCE outbox_position_seq CACHE 20");
    append(first, "a").commit();
    var unrelated = open();
    execute(unrelated, "SELECT pg_current_xact_id()");
    append(open(), "b").commit();
    numbering.catchUp();
    append(first, "stranded").commit();

    assertThat(new SharedNumbering(database).catchUp()).isEqualTo(3);
    unrelated.commit();
    assertThat(new SharedNumbering(database).catchUp()).isEqualTo(3);
    assertThat(numbered()).containsExactly("a", "b", "stranded");
  }

  @Test
  void openSpanOverAHugeJumpOfTheSequenceIsSearched() throws SQLException {
    var slow = append(open(), "slow");
    var session = open();
    execute(session, "SELECT setval('outbox_position_seq', 1000000000000000)");
    append(session, "far").commit();
    numbering.catchUp();
    slow.commit();

    assertThat(numbering.catchUp()).isEqualTo(2);
  }

  private List<String> numbered() {
    return database.read(view -> view.list(NUMBERED, row -> row.text(1)));
  }

  private Connection open() throws SQLException {
    sessions.add(DriverManager.getConnection(url));
    sessions.getLast().setAutoCommit(false);
    return sessions.getLast();
  }

  /** Like every append, it writes the flow before it takes a position. */
  private static Connection append(Connection session, String id) throws SQLException {
    execute(
        session,
        """
        INSERT INTO flow_state (flow_id, seq, state, amount) VALUES ('%1$s', 1, '', 0);
        INSERT INTO outbox_log (event_id, flow_id, seq, body) VALUES ('%1$s', '%1$s', 1, '{}')\
        """
            .formatted(id));
    return session;
  }

  private static void execute(Connection session, String sql) throws SQLException {
    try (var statement = session.createStatement()) {
      statement.execute(sql);
    }
  }
}
