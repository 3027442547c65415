package dev.inorder.consumer.subscription.queue;

import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.Metrics;
import dev.inorder.consumer.RunningConsumer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every applied event can be taken, whatever happens to other sources, replicas and sequences. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeSourcesTest extends TakeFixture {
  private static final String FIRST = "?source=" + SOURCE;
  private static final String SECOND = "?source=" + OTHER_SOURCE;

  @ParameterizedTest
  @ValueSource(strings = {FIRST, SECOND})
  void kindThatWasAddedAtOneReplicaIsQueuedByAnother(String source) throws SQLException {
    addSecondSource();
    subscribe("stock", "\"kinds\":[\"log.none\"]");
    List<String> expected = new ArrayList<>();
    try (var other = RunningConsumer.with(settings, InstantSource.system())) {
      for (int seq = 1; seq <= 15; seq++) {
        subscribe("stock", "\"kinds\":[\"log.kind" + seq + "\"]");
        other.post("/inbox" + source, event("A", seq, "log.kind" + seq, "{}"));
        // The next change takes the kind away again, as soon as this one is applied.
        int applied = seq;
        eventually(() ->
            assertThat(other.get("/projection/A" + source).body().path("last_seq").asInt())
                .isEqualTo(applied));
        expected.add("A" + seq);
      }
      awaitTaken(expected);
    }
  }

  @Test
  void schemaThatAnotherRoleNamesLikeASourceIsIgnoredAndRefused() throws SQLException {
    queue(FIRST, logged("A", 1));
    consumer
        .tables()
        .change("CREATE SCHEMA %s AUTHORIZATION %s_worker".formatted(secondSchema(), schema));
    var worker = worker();
    try (var statement = worker.createStatement()) {
      statement.execute(
          "CREATE TABLE %s.identity (one integer CONSTRAINT identity_is_one_row CHECK (one = 1))"
              .formatted(secondSchema()));
    }
    worker.commit();

    restart();
    queue(FIRST, logged("A", 2));

    awaitTaken(List.of("A1", "A2"));
    assertThat(consumer.get("/sources").body().path("sources")).hasSize(1);
    var refused =
        consumer.send(consumer.json("/sources/" + OTHER_SOURCE).PUT(ofString("{}")).build());
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.body()).contains("belongs to the role " + schema + "_worker");
  }

  @ParameterizedTest
  @ValueSource(strings = {"subscription_event", "effect", "identity"})
  void brokenSourceIsReportedStopsNoOtherAndRecovers(String table) throws SQLException {
    addSecondSource();
    applyTo(SECOND, logged("B", 1));
    var rename = "ALTER TABLE " + secondSchema() + ".%s RENAME TO %s";
    consumer.tables().change(rename.formatted(table, "hidden"));
    consumer.post("/subscriptions/stock/pause", BY);

    assertOnlySecondSourceIsUnusable();
    for (var definition : List.of("{}", "{\"from\":\"now\"}")) {
      eventually(() ->
          assertThat(consumer.send("PUT", "/subscriptions/new", definition).body())
              .contains("is unusable"));
    }
    consumer.tables().change(rename.formatted("hidden", table));

    consumer.post("/subscriptions/stock/resume", BY);
    awaitTaken(List.of("A1", "B1"));
    eventually(
        () -> assertThat(consumer.get("/health/ready").body().has("unusable_sources")).isFalse());
  }

  @Test
  void sourceThatFailsOnlyItsDeliveriesIsReported() {
    addSecondSource();
    consumer.tables().change("ALTER TABLE " + secondSchema() + ".inbox_log ADD CHECK (false)");

    eventually(() -> {
      assertThat(consumer.post("/inbox" + SECOND, logged("B", 1)).status()).isEqualTo(500);
      assertThat(consumer.get("/sources").body().at("/sources/1/error").asText())
          .contains("inbox_log");
    });
  }

  @Test
  void consumerStartsBesideABrokenSourceAndOpensItLater() throws SQLException {
    addSecondSource();
    applyTo(SECOND, logged("B", 1));
    var rename = "ALTER TABLE " + secondSchema() + ".%s RENAME TO %s";
    consumer.tables().change(rename.formatted("subscription_event", "hidden"));

    restart();
    consumer.put("/flow-types/later", "type: later");

    assertOnlySecondSourceIsUnusable();
    awaitTaken(List.of("A1"));
    var refused =
        consumer.send(consumer.json("/inbox" + SECOND).POST(ofString(logged("B", 2))).build());
    assertThat(refused.statusCode()).isEqualTo(503);
    assertThat(refused.body()).contains("subscription_event is missing");

    consumer.tables().change(rename.formatted("hidden", "subscription_event"));
    eventually(() ->
        assertThat(consumer.post("/inbox" + SECOND, event("C", 1, "later.noted", "{}")).status())
            .isEqualTo(202));
    awaitTaken(List.of("B1", "C1"));
  }

  @Test
  void consumerStartsAndQueuesWhileASourcesTableIsLocked() throws SQLException {
    addSecondSource();
    consumer.stop();
    try (var holder = DriverManager.getConnection(settings.get("CONSUMER_DB"));
        var statement = holder.createStatement()) {
      statement.execute("BEGIN; LOCK " + secondSchema() + ".effect");

      start(InstantSource.system());

      assertOnlySecondSourceIsUnusable();
      awaitTaken(List.of("A1"));
    }
  }

  @Test
  void sourceThatAMemberOfTheOwnerHasCreatedIsFound() {
    addSecondSource();
    consumer
        .tables()
        .change(
            "CREATE ROLE %1$s_deploy IN ROLE CURRENT_USER; ALTER TABLE %2$s.identity OWNER TO %1$s_deploy"
                .formatted(schema, secondSchema()));

    restart();

    assertThat(consumer.get("/sources").items("sources", "source"))
        .containsExactly(SOURCE, OTHER_SOURCE);
  }

  @Test
  void eventsAreQueuedAfterAMoveThatLeftTheSequencesBehind() throws SQLException {
    addSecondSource();
    var places = List.of(schema, secondSchema());
    // A crash leaves unused positions.
    places.forEach(place ->
        consumer.tables().rows("SELECT setval('%s.effect_position_seq', 100)".formatted(place)));
    applyTo(FIRST, logged("A", 1));
    applyTo(SECOND, logged("B", 1));
    awaitTaken(List.of("A1", "B1"));
    consumer.stop();
    consumer
        .tables()
        .rows(
            "SELECT setval(oid, 1, false) FROM pg_class WHERE relkind = 'S' AND relnamespace::regnamespace::text IN ('%s', '%s')"
                .formatted(places.toArray()));

    start(InstantSource.system());
    applyTo(FIRST, logged("A", 2));
    applyTo(SECOND, logged("B", 2));

    awaitTaken(List.of("A2", "B2"));
  }

  private void assertOnlySecondSourceIsUnusable() {
    queue(FIRST, logged("A", 1));
    eventually(() -> {
      var ready = consumer.get("/health/ready");
      assertThat(ready.status()).isEqualTo(200);
      assertThat(ready.body().path("unusable_sources").asInt()).isEqualTo(1);
      assertThat(status("stock").at("/unusable_sources/0").asText()).isEqualTo(OTHER_SOURCE);
      assertThat(consumer.get("/sources").body().at("/sources/1/error").asText()).isNotEmpty();
      assertThat(Metrics.of(consumer).series())
          .containsEntry("inorder_sources_unusable", 1.0)
          .containsEntry("inorder_subscription_lag{subscription=\"stock\"}", 1.0)
          .containsEntry("inorder_inbox_backlog", 0.0);
    });
  }

  private String secondSchema() {
    return schema + "_" + OTHER_SOURCE.replace('-', '_');
  }

  private void awaitTaken(List<String> expected) throws SQLException {
    var worker = worker();
    List<String> handled = new ArrayList<>();
    eventually(() -> {
      handled.addAll(take(worker, 100));
      worker.commit();
      assertThat(handled).containsExactlyInAnyOrderElementsOf(expected);
    });
  }
}
