package dev.inorder.consumer.subscription.queue;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.fixtures.HostileSession;
import dev.inorder.storage.service.AuditTable;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The function {@code subscribe}. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SubscribeTest extends TakeFixture {
  @SuppressWarnings("NullAway.Init")
  private Connection app;

  @BeforeEach
  void grantSubscribe() throws SQLException {
    consumer.tables().change("GRANT EXECUTE ON FUNCTION subscribe TO %s_worker".formatted(schema));
    app = worker();
  }

  @Test
  void newSubscriptionGetsTheHistoryOfItsKinds() throws SQLException {
    apply(logged("A", 1), event("A", 2, "log.other", "{}"));
    HostileSession.changeSettings(app);

    assertThat(declare("'mail', '{log.noted}'")).isEqualTo("created");

    assertQueued("mail", "A1");
    assertThat(declare("'mail', '{log.noted}'")).isEqualTo("unchanged");
  }

  @Test
  void startNowLeavesOutTheHistoryOfEverySource() throws SQLException {
    var other = "?source=" + OTHER_SOURCE;
    applyTo("?source=" + SOURCE, logged("A", 1));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo(other, logged("B", 1), logged("B", 2));

    declare("'mail', '{*}', 'now'");
    applyTo("?source=" + SOURCE, logged("A", 2));
    applyTo(other, logged("B", 3));

    assertQueued("mail", "A2", "B3");
  }

  @Test
  void oldOrHandledEventsNeedAStart() throws SQLException {
    var second = addSecondSource();
    HostileSession.changeSettings(app);
    apply(logged("A", 1), event("A", 2, "log.b", "{}"));
    applyTo(second, logged("B", 1), event("B", 2, "log.c", "{}"));
    declare("'billing', '{log.noted}'");
    assertQueued("billing", "A1", "B1");
    handle("billing");
    consumer.tables().beside(OTHER_SOURCE).change("UPDATE effect SET at = 1 WHERE seq = 2");

    assertRefused(
        "'invoicing', '{log.noted}'", "2 stored events, and subscription billing has handled");
    assertRefused(
        "'invoicing', '{log.*}'", "4 stored events, and the first was applied over an hour ago");
    assertRefused("'billing', '{log.*}'", "adding log.* matches 2 stored events");
    assertThat(declare("'other', '{log.b}'")).isEqualTo("created");
    consumer.deleteAnyway("/subscriptions/billing");
    assertRefused("'invoicing', '{log.noted}'", "was deleted since");
    assertThat(declare("'invoicing', '{log.*}', 'beginning'")).isEqualTo("created");
    assertQueued("invoicing", "A1", "A2", "B1", "B2");
  }

  @Test
  void addedKindGetsItsStoredEventsUnlessItStartsNow() throws SQLException {
    var second = addSecondSource();
    declare("'mail', '{log.noted}'");
    apply(logged("A", 1), event("A", 2, "log.b", "{}"), event("A", 3, "log.c", "{}"));
    applyTo(second, event("B", 1, "log.b", "{}"), event("B", 2, "log.d", "{}"), logged("B", 3));
    assertQueued("mail", "A1", "B3");
    handle("mail");

    declare("'mail', '{log.c}', 'now'");
    declare("'mail', '{log.b}'");
    assertQueued("mail", "A2", "B1");
    assertThat(
            consumer
                .tables()
                .rows("SELECT is_history FROM subscription_event WHERE replayed_at > 0"))
        .containsExactly("0");
    consumer.tables().beside(OTHER_SOURCE).change("UPDATE effect SET at = 1");
    declare("'mail', '{log.d}', 'beginning'");

    assertQueued("mail", "A2", "B1", "B2");
    awaitStatus("mail", "/lag", 3);
    assertThat(status("mail").path("missed").asInt(-1)).isZero();
  }

  @Test
  void kindThatIsAddedDuringABackfillWaitsForItOverARestart() throws SQLException {
    declare("'mail', '{log.noted}'");
    apply(logged("A", 1), event("A", 2, "log.b", "{}"), event("A", 3, "log.c", "{}"));
    assertQueued("mail", "A1");
    var busy = worker();
    assertThat(query(busy, "SELECT flow_id FROM $.take('mail')")).containsExactly("A");
    declare("'mail', '{log.b}'");
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT 1 FROM subscription_miss")).hasSize(1));
    assertThat(status("mail").path("missed").asInt(-1)).isZero();

    act("mail/acknowledge", "");
    declare("'mail', '{log.c}'");
    restart();
    busy.commit();

    assertQueued("mail", "A2", "A3");
    awaitStatus("mail", "/lag", 2);
    assertThat(status("mail").path("missed").asInt(-1)).isZero();
  }

  @Test
  void formerNameHandsOverItsProgressOnceAndStaysPaused() throws Exception {
    declare("'billing', '{log.noted}'");
    apply(logged("A", 1));
    assertQueued("billing", "A1");
    handle("billing");
    apply(logged("A", 2), event("A", 3, "log.b", "{}"));

    List<Future<String>> calls = new ArrayList<>();
    try (var threads = Executors.newCachedThreadPool()) {
      for (var replica : List.of(worker(), worker(), worker())) {
        calls.add(
            threads.submit(() -> declare(replica, "'invoicing', '{log.*}', 'formerly:billing'")));
      }
    }

    assertThat(calls)
        .map(Future::get)
        .containsExactlyInAnyOrder("created", "unchanged", "unchanged");
    assertQueued("invoicing", "A2", "A3");
    assertThat(declare("'billing', '{log.noted}'")).isEqualTo("unchanged");
    assertThat(status("billing").toString()).contains("has moved to subscription invoicing");
    assertRefused("'third', '{log.*}', 'formerly:billing'", "has moved to subscription invoicing");
    assertRefused("'third', '{log.*}', 'formerly:biling'", "needs a start");
    assertThat(declare("'third', '{log.*}', 'formerly:biling,now'")).isEqualTo("created");
  }

  @ParameterizedTest
  @CsvSource({
    "order.payed, order.paid",
    "order.Placed, order.placed",
    "order.place, order.placed",
    "order.palced, order.placed",
    "order.nottted, order.noted",
    "orders.placed, order.placed",
    "orders.*, order.*",
    "order.packed,",
    "order.refunded,",
    "order.paid2,",
    "order.@erased,",
    "invoice.paid,",
    "log.anything,",
    "*,"
  })
  void kindIsAFaultOnlyIfItResemblesARegisteredOne(String kind, @Nullable String meant)
      throws SQLException {
    declare("'mail', ARRAY['%s']".formatted(kind));
    consumer.tables().change("REVOKE ALL ON FUNCTION subscribe FROM %s_worker".formatted(schema));
    HostileSession.changeSettings(app);
    var check = "SELECT coalesce($.check_kinds('mail', ARRAY['%s']), 'fine')".formatted(kind);

    assertThat(query(app, check).getFirst())
        .containsPattern(
            meant == null
                ? "^fine$"
                : "handler of \\Q%s\\E is never .* mean \\Q%s?".formatted(kind, meant));
    assertThat(
            consumer
                .send("PUT", "/subscriptions/put", "{\"kinds\":[\"%s\"]}".formatted(kind))
                .body())
        .contains(meant == null ? "created" : "Did you mean " + meant);
  }

  @Test
  void startingWorkerIsToldOfAFutureKindOnlyIfItsTypeListsEvents() throws SQLException {
    var arguments = "'mail', '{order.paid,order.refunded,log.anything,invoice.paid}'";
    declare(arguments);

    try (var statement = app.createStatement()) {
      statement.execute(
          "SELECT %s.check_kinds(%s) FROM set_config('inorder.worker', 'starting', true)"
              .formatted(schema, arguments));

      assertThat((Throwable) statement.getWarnings()).hasMessageContaining("order.refunded");
      assertThat((Throwable) statement.getWarnings().getNextWarning()).isNull();
    }
  }

  @Test
  void flowTypeWithEmptyMembersOrANulStopsNoWorker() throws SQLException {
    var definition =
        """
        type: odd
        initial: new
        states:
          new: { on: { made: end } }
          end: { final: true, on: }
        events:
          made: { 1: { type: object, description: "\\0" } }
        """;
    assertThat(consumer.put("/flow-types/odd", definition).status()).isIn(200, 201);
    assertThat(consumer.put("/flow-types/bare", "type: bare\nevents:").status()).isIn(200, 201);

    assertThat(declare("'mail', '{odd.mdae}'")).isEqualTo("created");
    assertThat(query(app, "SELECT $.check_kinds('mail', '{odd.mdae}')").getFirst())
        .contains("odd.made?");
  }

  @Test
  void olderReplicaDoesNotRemoveANewKind() throws SQLException {
    declare("'mail', '{log.noted}'");

    assertThat(declare("'mail', '{log.noted,log.other,log.@erased}'")).isEqualTo("updated");
    assertThat(declare("'mail', '{log.noted}'")).isEqualTo("unchanged");
    apply(event("A", 1, "log.other", "{}"));

    assertQueued("mail", "A1");
    assertThat(kinds("mail")).isEqualTo("[\"log.noted\",\"log.@erased\",\"log.other\"]");
  }

  @Test
  void replicasThatStartAtOnceKeepAllKindsAndTheAuditChain() throws Exception {
    try (var threads = Executors.newCachedThreadPool()) {
      List<Future<String>> calls = new ArrayList<>();
      for (int i = 0; i < 6; i++) {
        var replica = worker();
        var arguments = "'mail%d', '{log.k%d}'".formatted(i % 2, i);
        calls.add(threads.submit(() -> declare(replica, arguments)));
      }
      for (var call : calls) {
        assertThat(call.get()).isIn("created", "updated");
      }
    }

    assertThat(kinds("mail0")).contains("log.k0", "log.k2", "log.k4");
    assertThat(kinds("mail1")).contains("log.k1", "log.k3", "log.k5");
    var entries = consumer.tables().rows("SELECT entry FROM audit ORDER BY position");
    assertThat(consumer.tables().rows("SELECT digest FROM audit ORDER BY position"))
        .last()
        .isEqualTo(entries.stream().reduce("", AuditTable::chained));
  }

  @Test
  void subscriptionFromHttpIsKeptWithAWarning() throws SQLException {
    subscribe("stock", "\"kinds\":[\"log.noted\"]");

    try (var statement = app.createStatement();
        var row =
            statement.executeQuery(
                "SELECT %s.subscribe('stock', '{*,log.*,log.noted,log.other,order.*}')"
                    .formatted(schema))) {
      assertThat(row.next() ? row.getString(1) : "").isEqualTo("kept");
      assertThat((Throwable) statement.getWarnings())
          .hasMessageContainingAll(
              "log.other is never called", "order.* is never called", "PUT /subscriptions/stock")
          .hasMessageNotContaining("log.*");
    }
    app.commit();
    assertThat(kinds("stock")).isEqualTo("[\"log.noted\"]");
  }

  @Test
  void narrowedOrRenamedSubscriptionStillGainsKindsUntilAFileTakesItOver() throws Exception {
    declare("'mail', '{log.noted,log.old}'");
    subscribe("mail", "\"kinds\":[\"log.noted\"],\"from\":\"beginning\"");
    subscribe("post", "\"kinds\":[\"log.noted\"],\"from\":{\"subscription\":\"mail\"}");

    assertThat(declare("'post', '{log.other}'")).isEqualTo("updated");

    var file =
        Files.writeString(folder.resolve("s.yaml"), "post: {kinds: [log.noted], from: beginning}");
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
    assertThat(declare("'post', '{log.other}'")).isEqualTo("kept");

    settings.remove("CONSUMER_SUBSCRIPTIONS");
    restart();
    awaitStatus("post", "/state", "paused");
    assertThat(declare("'post', '{log.other}'")).isEqualTo("updated");
    assertThat(status("post").path("state").asText()).isEqualTo("active");
  }

  @Test
  void deletedSubscriptionComesBackPaused() throws SQLException {
    apply(logged("A", 1));
    declare("'mail', '{*}'");
    consumer.deleteAnyway("/subscriptions/mail");

    assertThat(declare("'mail', '{*}', 'beginning'")).isEqualTo("created");

    assertQueued("mail", "A1");
    assertThat(query(app, "SELECT flow_id FROM $.take('mail')")).isEmpty();
    app.commit();
    assertThat(status("mail").toString()).contains("it was deleted");
    act("mail/resume", ",'force':true");
    assertThat(query(app, "SELECT flow_id FROM $.take('mail')")).containsExactly("A");
  }

  @Test
  void grantOnTakeIsNotEnough() {
    consumer.tables().change("REVOKE ALL ON FUNCTION subscribe FROM %s_worker".formatted(schema));

    assertRaises(() -> declare("'mail', '{*}'"), "42501", "subscribe");
  }

  @Test
  void acceptsExactlyTheKindsThatTheConsumerCanRead() throws SQLException {
    var kinds =
        new ArrayList<>(
            List.of(
                "* ** .* a.* a..* a.b.* a.b* a* a. a.. .a a.b a.b.c a:b.c _a.b A-1._ a.@erased a.b.@erased a.@base @base @erased *.@erased a.@x reserved released placed ä.b"
                    .split(" ")));
    for (var suffix : List.of(".b", ".*", ".@erased")) {
      IntStream.range(119, 129).forEach(length -> kinds.add("a".repeat(length) + suffix));
    }
    for (var kind : kinds) {
      var json = "{\"kinds\":[\"%s\"]}".formatted(kind);
      var call = "SELECT $.subscribe('mail', ARRAY['%s'])".formatted(kind);
      assertThat(catchThrowable(() -> query(app, call)) == null)
          .as(kind)
          .isEqualTo(catchThrowable(() -> DefinitionReader.read("mail", json)) == null);
      app.rollback();
    }
  }

  @Test
  void invalidArgumentsAreRefused() throws SQLException {
    var hundred = IntStream.range(0, 100).mapToObj("a.k%d"::formatted).collect(joining(","));
    declare("'full', '{%s}'".formatted(hundred));
    var refusals =
        Map.of(
            "'my mail', '{*}'", "name must be",
            "NULL, '{*}'", "name must be",
            "'mail', '{}'", "would have 0 kinds",
            "'mail', NULL", "would have 0 kinds",
            "'full', '{NULL}'", "must be a kind",
            "'full', '{a.more}'", "would have 101 kinds",
            "'mail', '{*}', 'later'", "beginning, now or");
    for (var refusal : refusals.entrySet()) {
      assertRaises(() -> declare(refusal.getKey()), "22023", refusal.getValue());
      app.rollback();
    }
  }

  @Test
  void kindThatNoWorkerRenewsIsRemovedAndItsFailedEventsAreMissed() throws SQLException {
    var sources = List.of("", addSecondSource());
    HostileSession.changeSettings(app);
    declareAs("starting", "log.*");
    declareAs("running", "log.noted");
    sources.forEach(source ->
        applyTo(
            source, event("A", 1, "log.b", "{}"), logged("A", 2), event("A", 3, "log.b", "{}")));
    assertQueued("mail", "A1", "A2", "A3", "A1", "A2", "A3");
    for (var source : List.of(SOURCE, OTHER_SOURCE)) {
      query(app, "SELECT $.fail('mail', 'A', 1, 'no method', '%s')".formatted(source));
    }
    app.commit();

    ageClaims();
    assertThat(declareAs("running", "log.noted")).isEqualTo("unchanged");

    assertThat(kinds("mail")).isEqualTo("[\"log.noted\"]");
    awaitStatus("mail", "/missed", 4);
    List<String> taken = new ArrayList<>();
    eventually(() -> {
      taken.addAll(query(app, "SELECT event_id FROM $.take('mail')"));
      app.commit();
      assertThat(taken).containsExactly("A-2", "A-2");
    });
    assertThat(declareAs("running", "log.b")).isEqualTo("updated");
    act("mail/replay", ",'missed':true");
    assertQueued("mail", "A1", "A3", "A1", "A3");
    awaitStatus("mail", "/missed", 0);
  }

  @Test
  void claimFromAYearAheadExpiresLikeAnyOther() throws SQLException {
    declareAs("starting", "log.a,log.b");
    declareAs("running", "log.a,log.b");
    consumer
        .tables()
        .change(
            "UPDATE subscription SET renewed_at = renewed_at + 31536000000,"
                + " claims = jsonb_build_object('log.b', renewed_at + 31536000000)");
    declareAs("running", "log.a");
    assertThat(kinds("mail")).contains("log.b");

    ageClaims();
    declareAs("running", "log.a");
    assertThat(kinds("mail")).isEqualTo("[\"log.a\"]");
  }

  @Test
  void kindsOutlastAnOutageAndThoseOfAPlainCallLastUntilAPut() throws SQLException {
    declare("'mail', '{log.plain,log.old}'");
    declareAs("running", "log.a,log.b,log.plain");
    ageClaims();
    consumer.tables().change("UPDATE subscription SET renewed_at = 0");
    declareAs("running", "log.a");
    declareAs("running", "log.a");
    assertThat(kinds("mail")).contains("log.b");

    ageClaims();
    declareAs("running", "log.a");
    assertThat(kinds("mail")).isEqualTo("[\"log.old\",\"log.plain\",\"log.a\"]");

    subscribe("mail", "\"kinds\":[\"log.plain\",\"log.put\"],\"from\":\"beginning\"");
    declareAs("running", "log.plain");
    ageClaims();
    declareAs("running", "log.a");
    assertThat(kinds("mail")).isEqualTo("[\"log.put\",\"log.a\"]");

    consumer.deleteAnyway("/subscriptions/mail");
    declareAs("running", "log.a");
    assertThat(consumer.get("/subscriptions/mail").status()).isEqualTo(404);
  }

  private void assertRefused(String arguments, String message) throws SQLException {
    assertRaises(() -> declare(arguments), "22023", message);
    app.rollback();
  }

  /** Handles what is queued in all sources. */
  private void handle(String name) throws SQLException {
    while (!query(app, "SELECT flow_id FROM $.take('%s')".formatted(name)).isEmpty()) {
      app.commit();
    }
    app.commit();
  }

  private void ageClaims() {
    consumer
        .tables()
        .change(
            "UPDATE subscription SET claims = (SELECT jsonb_object_agg(key, value::bigint - 360000) FROM jsonb_each_text(claims))");
  }

  private String declareAs(String worker, String kinds) throws SQLException {
    query(app, "SELECT pg_catalog.set_config('inorder.worker', '%s', true)".formatted(worker));
    return declare("'mail', '{%s}'".formatted(kinds));
  }

  private String declare(String arguments) throws SQLException {
    return declare(app, arguments);
  }

  private String declare(Connection connection, String arguments) throws SQLException {
    var result = query(connection, "SELECT $.subscribe(%s)".formatted(arguments)).getFirst();
    connection.commit();
    return result;
  }

  private String kinds(String name) {
    return status(name).path("kinds").toString();
  }

  private void assertQueued(String name, String... events) {
    var peek = "SELECT flow_id || seq FROM peek('%s')".formatted(name);
    eventually(() -> assertThat(consumer.tables().rows(peek)).containsExactlyInAnyOrder(events));
  }
}
