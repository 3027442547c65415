package dev.inorder.system.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Retention and erasure with a relay. A flow Z is appended last, because the newest event always
 * stays.
 */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class DeletionByRelayTest extends InProcessStack {
  DeletionByRelayTest() {
    settings.putAll(Map.of("PRODUCER_RETENTION", "1s", "CONSUMER_RETENTION", "1 second"));
    // One test commits 1,002 events before its relay starts.
    settings.put("PRODUCER_BACKLOG_LIMIT", "2000");
  }

  @Test
  void emptiedConsumerIsRefilledWithBasesOfTypedAndBuiltInFlows() throws Exception {
    register(consumer, DOOR);
    advance("A", "A1", "door.opened", "");
    advance("B", "B1", "reserved", ",\"expected_seq\":0,\"payload\":{\"amount\":3}");
    advance("Z", "Z1", "door.opened", "");
    awaitJson(producer, "/retention", "'held':[{'by':'relay','events':2");
    var relay = startRelay();
    awaitJson(producer, "/retention", "'deleted_events':2");
    awaitJson(consumer, "/retention", "'deleted_events':2");
    assertThat(get(producer, "/outbox/A1")).startsWith("404").contains("deleted");

    shutDown(relay);
    emptyConsumer();
    startRelay();
    awaitJson(consumer, "/retention", "'started_at_base':2");
    advance("A", "A2", "door.closed", "");
    advance("B", "B2", "confirmed", ",\"expected_seq\":1,\"payload\":{\"amount\":3}");

    awaitJson(consumer, "/projection/A", "'state':'shut','last_seq':2");
    awaitJson(consumer, "/projection/B", "'state':'confirmed','last_seq':2,'held':3");
    awaitJson(producer, "/flows/A", "'base':{'seq':2,'state':'shut'}", "'applied':2");
    assertThat(get(producer, "/epoch")).doesNotContain("restored");
    await()
        .untilAsserted(
            () -> assertThat(get(producer, "/metrics")).contains("inorder_flows_diverged 0"));
  }

  @Test
  void progressReportsEffectsThatWereDeletedBeforeTheRelayReadThem() throws Exception {
    register(consumer, DOOR);
    for (var flow : List.of("A", "Z")) {
      advance(flow, flow + 1, "door.opened", "");
      postJson(consumer, "/inbox", event(flow + 1, flow, 1, "door.opened", "{}"));
    }
    awaitJson(consumer, "/projection/A", "'base':{'seq':1");

    startRelay();

    awaitJson(producer, "/flows/A", "'accepted':1,'applied':1", "'base':{'seq':1");
  }

  @Test
  void baseEvictsWhatWaitsBehindAGapAndBlocksTheFlow() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("A1", "A", 1, "door.opened", "{}"));
    postJson(consumer, "/inbox", event("A3", "A", 3, "door.opened", "{}"));
    awaitJson(consumer, "/projection/A", "'progress':'gap'");
    var base =
        new Base(
                new FlowId("A"),
                Optional.of("door"),
                3,
                new Standing("open", 0),
                History.UNKNOWN,
                false)
            .event();

    assertThat(post(consumer, "/inbox", base.body())).startsWith("202");

    awaitJson(consumer, "/projection/A", "'seq':2,'reason':'history_gone'");
    awaitJson(consumer, "/evicted", "'event_id':'A3'");
    assertThat(act(consumer, "/inbox/" + base.eventId() + "/void", ""))
        .contains("up to seq 3 are skipped");
    assertThat(postJson(consumer, "/inbox", event("A3", "A", 3, "door.opened", "{}")))
        .contains("duplicate");
    assertThat(postJson(consumer, "/inbox", event("E", "A", 2, "door.@erased", "{}")))
        .contains("sequence_conflict");
  }

  @Test
  void erasureThatOvertookItsFlowLeavesTheTotalsRight() throws Exception {
    register(consumer, DOOR);
    postJson(consumer, "/inbox", event("E", "A", 2, "door.@erased", "{}"));
    postJson(consumer, "/inbox", event("A1", "A", 1, "door.opened", "{}"));
    awaitJson(consumer, "/projection/A", "'state':'@erased'", "'erasure':'erased'");

    postJson(consumer, "/inbox", event("B1", "B", 1, "door.opened", "{}"));

    awaitText(consumer, "/metrics", "inorder_inbox_backlog 0");
    awaitJson(consumer, "/overview", "'accepted':3,'applied':3");
  }

  @Test
  void reservedKindsAndBuiltInFlowsAreRefused() {
    advance("A", "A1", "log.written", "");
    advance("B", "B1", "reserved", ",\"expected_seq\":0,\"payload\":{\"amount\":3}");

    assertThat(advance("A", "A2", "log.@erased", "")).startsWith("400").contains("/erase");
    assertThat(act(producer, "/flows/B/erase", "")).startsWith("409").contains("built_in_flow");
    assertThat(act(producer, "/flows/C/erase", "")).startsWith("404");
    assertThat(get(producer, "/retention?retention=30")).startsWith("400").contains("unit");
  }

  @Test
  void handlersErrorThatQuotesAPayloadIsErasedAtTheProducerToo() throws Exception {
    register(consumer, DOOR);
    var isFailing = subscribeFailingReceiver("door.*");
    advance("A", "A1", "door.opened", ",\"payload\":{\"email\":\"MARKER\"}");
    startRelay();
    awaitText(producer, "/overview", "MARKER");

    act(producer, "/flows/A/erase", "");
    awaitJson(producer, "/flows/A", "'erasure_held_by':[{'by':'relay'}]");
    assertThat(get(producer, "/overview")).doesNotContain("MARKER");
    isFailing.set(false);
    awaitJson(producer, "/flows/A", "'erasure':'erased'");

    running.reversed().forEach(Served::close);
    running.clear();
    try (var files = Files.list(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(file ->
              assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("MARKER"));
    }
  }

  @Test
  void errorOfTheErasuresOwnHandlerIsNotStoredAtTheProducer() throws Exception {
    register(consumer, DOOR);
    subscribeFailingReceiver("door.@erased");
    advance("A", "A1", "door.opened", "");
    act(producer, "/flows/A/erase", "");
    startRelay();

    awaitText(producer, "/overview", "\"subscription\":\"s\"");
    assertThat(get(producer, "/overview")).doesNotContain("MARKER");
    assertThat(get(consumer, "/subscriptions/s")).contains("MARKER");
  }

  @Test
  void damagedEventDoesNotStopItsFlowsDeletion() throws Exception {
    send(consumer, "PUT /flow-types/log", "type: log", "Content-Type", "application/yaml");
    advance("A", "A1", "log.written", "");
    var relay = startRelay();
    awaitJson(producer, "/flows/A", "'applied':1");
    shutDown(relay);
    damage(jdbcUrl("PRODUCER_DB"), engine == Engine.SQLITE ? "outbox" : "outbox_log", "A1");

    advance("A", "A2", "log.written", "");

    awaitJson(producer, "/flows/A", "'base':{'seq':1");
  }

  /**
   * The refill's first step has a thousand flows, and would conflict with the deletion by itself.
   */
  @Test
  void deletionDuringAConsumersRestartOfProgressDoesNotKeepAFlowApplied() throws Exception {
    if (engine == Engine.POSTGRES) {
      register(consumer, DOOR);
      update(
          jdbcUrl("PRODUCER_DB"),
          "CREATE TEMP TABLE seqs AS SELECT append('0f' || n, 'door.opened') FROM generate_series(1, 1001) AS n");
      awaitText(producer, "/metrics", "inorder_outbox_backlog 1001");
      assertThat(advance("A", "A1", "door.opened", "")).startsWith("201");
      var relay = startRelay();
      awaitJson(producer, "/retention", "'deleted_events':1001");
      awaitJson(producer, "/flows/A", "'applied':1");
      shutDown(relay);
      emptyConsumer();
      try (var connection = DriverManager.getConnection(jdbcUrl("PRODUCER_DB"));
          var statement = connection.createStatement()) {
        connection.setAutoCommit(false);
        statement.execute("LOCK TABLE stall IN EXCLUSIVE MODE");
        startRelay();
        awaitWaiting(statement, 1);
        advance("Z", "Z1", "door.opened", "");
        awaitWaiting(statement, 2);
      }
      awaitJson(consumer, "/projection/A", "'last_seq':1");
    }
  }

  private static void awaitWaiting(Statement statement, int transactions) {
    await()
        .until(() ->
            statement
                .executeQuery("SELECT FROM pg_locks WHERE NOT granted OFFSET " + (transactions - 1))
                .next());
  }

  private void emptyConsumer() {
    shutDown(consumer);
    settings.put(
        "CONSUMER_DB",
        engine == Engine.POSTGRES
            ? PostgresServer.newPlace()
            : folder.resolve("new.db").toString());
    settings.put("CONSUMER_PORT", Integer.toString(consumer.port()));
    consumer = keep(Served.consumer(folder, 1000, settings));
    register(consumer, DOOR);
  }

  /** Its error quotes personal data, until the result is set to false. */
  private AtomicBoolean subscribeFailingReceiver(String kinds) throws Exception {
    var isFailing = new AtomicBoolean(true);
    var receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          var body = "Key (email)=(MARKER) already exists".getBytes(UTF_8);
          exchange.sendResponseHeaders(isFailing.get() ? 500 : 200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    receiver.start();
    running.add(new Served(0, List.of(), () -> receiver.stop(0)));
    var definition =
        "{'from':'beginning','kinds':['%s'],'webhook':{'url':'http://127.0.0.1:%d/','secrets':['whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw']}}"
            .formatted(kinds, receiver.getAddress().getPort());
    send(consumer, "PUT /subscriptions/s", definition.replace('\'', '"'), "Content-Type", JSON);
    return isFailing;
  }
}
