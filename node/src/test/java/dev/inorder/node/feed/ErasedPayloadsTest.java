package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Once a flow is reported as erased, no table, statistic or file has its payloads. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ErasedPayloadsTest extends Network {
  private static final String MARKER = "ann@personal.example";

  private final Engine engine;

  ErasedPayloadsTest(Engine engine) {
    this.engine = engine;
  }

  @Test
  void eventsBeyondTheErasureAreDeletedAndLaterOnesRefused() throws Exception {
    var orders = node(engine, "orders").define("order", "projection: merge").start("");
    var mail = reader(engine, "mail", orders, BEGINNING);
    append(orders, "A1");
    awaitApplied(mail, 1);
    for (int seq = 3; seq < 30; seq++) {
      assertThat(post(mail, seq).status()).isEqualTo(202);
    }
    mail.consumer("POST", "/inbox/foreign-7/evict?source=orders", SIGNED);
    assertThat(placesWithMarker(mail)).isNotEmpty();
    assertThat(placesWithMarker(orders)).isNotEmpty();

    orders.producer("POST", "/flows/A/erase", SIGNED);
    awaitErased(orders, "A");
    var late = post(mail, 5);

    assertThat(late.status()).isEqualTo(409);
    assertThat(late.text()).contains("flow A is erased");
    assertThat(placesWithMarker(mail)).isEmpty();
    assertThat(placesWithMarker(orders)).isEmpty();
    assertThat(mail.consumer("/projection/A?source=orders").path("progress").asText())
        .isEqualTo("idle");
    assertConsistent(mail);
  }

  @Test
  void payloadsThatAnEarlierReleaseLeftAreDeletedAtTheStart() throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    append(orders, "A1");
    awaitApplied(mail, 1);
    post(mail, 5);
    orders.producer("POST", "/flows/A/erase", SIGNED);
    awaitErased(orders, "A");
    mail.stop();
    mail.inSource("orders", "UPDATE evicted SET body = '" + MARKER + "'");

    mail.restart();

    eventually(
        () -> assertThat(mail.inSource("orders", "SELECT body FROM evicted")).containsExactly(""));
    eventually(() ->
        assertThat(mail.consumer("/projection/A?source=orders").path("erasure").asText())
            .isEqualTo("erased"));
    assertThat(placesWithMarker(mail)).isEmpty();
  }

  @Test
  void flowThatTheProducerLacksIsErasedAtTheConsumer() throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("order.noted", "other", 1);
    eventually(() -> assertThat(mail.handled("orders", "other")).hasSize(1));
    post(mail, 1);
    post(mail, 4);
    post(mail, "B", 3);
    post(mail, "C", 3);
    mail.consumer("POST", "/inbox/C-3/evict?source=orders", SIGNED);
    awaitApplied(mail, 1);
    var erase = " --reason=r --wait --at-consumer --source=orders";

    assertThat(at(mail, "erase A --reason=r").exit(1)).contains("--at-consumer");
    assertThat(at(mail, "erase A" + erase).exit(1)).contains("unapplied events (1)", "--yes");
    assertThat(at(mail, "erase D --yes" + erase).exit(1)).contains("nothing of flow D");
    for (var flow : List.of("A", "B", "C", "A")) {
      assertThat(at(mail, "erase " + flow + " --yes" + erase).ok())
          .startsWith("erased: flow " + flow);
    }

    assertThat(placesWithMarker(mail)).isEmpty();
    assertThat(mail.inSource("orders", "SELECT entry FROM audit WHERE entry LIKE '%\"erase\"%'"))
        .hasSize(3);
    assertConsistent(mail);
  }

  @Test
  void erasureWhoseSeqIsTakenErasesTheReaderAnyway() throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    append(orders, "A1");
    awaitApplied(mail, 1);
    post(mail, 2);
    post(mail, 3);
    awaitApplied(mail, 3);
    mail.consumer("POST", "/subscriptions/all/pause", SIGNED);
    post(mail, 4);
    awaitApplied(mail, 4);

    orders.producer("POST", "/flows/A/erase", SIGNED);
    eventually(() ->
        assertThat(mail.consumer("/projection/A?source=orders").path("erasure").asText())
            .isEqualTo("erasing"));
    assertThat(mail.consumer("POST", "/parked/A/acknowledge?source=orders", SIGNED).text())
        .contains("is being erased");
    assertThat(orders.producer("/flows/A").path("erasure").asText()).isEqualTo("erasing");
    mail.consumer("POST", "/subscriptions/all/resume", SIGNED);

    awaitErased(orders, "A");
    assertThat(placesWithMarker(mail)).isEmpty();
    assertThat(mail.consumer("/parked?source=orders").path("items")).isEmpty();
  }

  @Test
  void erasureThatAReaderHasAcknowledgedIsAppendedAgain() throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    var other = reader(engine, "other", orders, BEGINNING);
    append(orders, "A1");
    awaitApplied(mail, 1);
    mail.consumer(
        "POST",
        "/inbox?source=orders",
        event("blocked", "A", 2).replace("order.noted", "refund.noted"));
    orders.producer("POST", "/flows/A/erase", SIGNED);
    eventually(() ->
        assertThat(mail.consumer("POST", "/parked/A/acknowledge?source=orders", SIGNED).status())
            .isEqualTo(200));
    assertThat(mail.consumer("POST", "/inbox/blocked/void?source=orders", SIGNED).status())
        .isEqualTo(200);
    eventually(() ->
        assertThat(orders.producer("/flows/A/explain").toString())
            .contains("erase for this flow again"));

    assertThat(orders.producer("POST", "/flows/A/erase", SIGNED).json().path("seq").asInt())
        .isEqualTo(3);

    awaitErased(orders, "A");
    for (var node : List.of(orders, mail, other)) {
      assertThat(placesWithMarker(node)).isEmpty();
      assertConsistent(node);
    }
  }

  private static void append(TestNode orders, String id) {
    var body =
        "{'event_id':'%s','kind':'order.noted','payload':{'mail':'%s'}}".formatted(id, MARKER);
    assertThat(orders.producer("POST", "/flows/A/advance", body).status()).isEqualTo(201);
  }

  private static TestNode.Reply post(TestNode reader, int seq) {
    return reader.consumer("POST", "/inbox?source=orders", event("foreign-" + seq, "A", seq));
  }

  private static void post(TestNode reader, String flow, int seq) {
    reader.consumer("POST", "/inbox?source=orders", event(flow + "-" + seq, flow, seq));
  }

  private static String event(String id, String flow, int seq) {
    return "{'event_id':'%s','flow_id':'%s','seq':%d,'kind':'order.noted','schema':1,'payload':{'mail':'%s'}}"
        .formatted(id, flow, seq, MARKER);
  }

  private static void awaitApplied(TestNode reader, int seq) {
    eventually(() ->
        assertThat(reader.consumer("/projection/A?source=orders").path("last_seq").asInt())
            .isEqualTo(seq));
  }

  private static void assertConsistent(TestNode node) {
    at(node, "check").exit(0);
  }

  /** It first lets PostgreSQL sample what is stored. */
  private static List<String> placesWithMarker(TestNode node) throws IOException, SQLException {
    List<String> places = new ArrayList<>();
    if (node.database().isEmpty()) {
      try (var files = Files.list(node.folder.resolve("data/" + node.name))) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          if (new String(Files.readAllBytes(file), ISO_8859_1).contains(MARKER)) {
            places.add(file.toString());
          }
        }
      }
      return places;
    }
    var tables =
        node.rows(
            "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname ~ '^(in|out)box'");
    for (var table : tables) {
      node.rows("ANALYZE " + table);
    }
    tables.add("pg_stats");
    for (var table : tables) {
      places.addAll(
          node.rows(
              "SELECT '%s' FROM %<s AS own WHERE own::text LIKE '%%%s%%'"
                  .formatted(table, MARKER)));
    }
    return places;
  }
}
