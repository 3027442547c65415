package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Several copies of one reader's database fetch under its name. */
@Tag("proof")
class ReaderCopyTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void drillReleasesNothingThatTheStoppedReaderLacks(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    eventually(() -> assertThat(mail.handled("orders", "A")).hasSize(1));
    var drill = copyOf(mail).start(upstreams(orders.asUpstream(BEGINNING)));
    orders.append("order.noted", "A", 2);
    at(orders, "erase A --reason=r").ok();
    eventually(() -> {
      drill.consumer("POST", "/subscriptions/all/resume", SIGNED);
      assertThat(at(orders, "explain A").out()).contains("waits for reader mail~");
      assertThat(orders.producer("/flows/A").at("/readers/0/applied").asInt()).isEqualTo(3);
    });
    assertThat(orders.producer("GET", "/outbox/A-2", "").status()).isEqualTo(200);
    assertThat(orders.producer("/metrics").asText()).doesNotContain("inorder_reader_copy{");
    awaitMetric(orders, "inorder_reader_displaced\\{reader=\"mail\"} 1");

    mail.restart();

    awaitErased(orders, "A");
    assertThat(mail.handled("orders", "A")).containsExactly("A-1", "A-2");
    awaitMetric(orders, "inorder_reader_copy\\{copy=\"mail~\\w+\",reader=\"mail\"} 1");
    awaitMetric(orders, "inorder_reader_displaced\\{reader=\"mail\"} 0");
    assertThat(orders.producer("/readers/mail").findValuesAsText("url"))
        .containsExactly(
            "http://127.0.0.1:" + mail.consumerPort, "http://127.0.0.1:" + drill.consumerPort);
    drill.stop();
    orders.inOutbox("UPDATE epoch SET incarnation = 'earlier'");
    assertThat(at(orders.restart(), "resume --timeout=0").exit(1))
        .contains("reader mail has a second database");
    assertThat(at(orders, "readers mail").paste("readers delete", " --yes").ok())
        .contains("deleted: reader mail~");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void onlyTheSourceThatACopyReadsReportsATakeover(Engine engine) throws Exception {
    var orders = orders(engine);
    var stock = node(engine, "stock").define("refund", "").start("");
    var mail =
        node(engine, "mail")
            .start(upstreams(orders.asUpstream(BEGINNING), stock.asUpstream(BEGINNING)));
    orders.append("order.noted", "A", 1);
    stock.append("refund.noted", "B", 1);
    eventually(() -> {
      assertThat(mail.handled("orders", "A")).hasSize(1);
      assertThat(mail.handled("stock", "B")).hasSize(1);
    });
    copyOf(mail).start(upstreams(stock.asUpstream(BEGINNING)));
    stock.append("refund.noted", "B", 2);

    var displaced = "inorder_reader_displaced\\{reader=\"mail\"} ";
    awaitMetric(stock, displaced + 1);
    awaitMetric(orders, displaced + 0);
    mail.restart();
    awaitMetric(stock, displaced + 0);
    eventually(() -> assertThat(mail.handled("stock", "B")).containsExactly("B-1", "B-2"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void onlyADatabaseThatMayReturnIsKeptAndNotForEver(Engine engine) throws Exception {
    var orders = orders(engine);
    var early = fetch(orders, "first.one.here.host", "").json().path("cursor").asText();
    orders.append("order.noted", "A", 1);
    var late =
        await()
            .until(
                () -> fetch(orders, "first.one.here.host", early).json(),
                page -> !page.path("events").isEmpty())
            .path("cursor")
            .asText();
    await()
        .until(() ->
            fetch(orders, "first.one.here.host", late).status() == 200
                && orders.producer("/readers/mail").path("lag").asInt() == 0);

    fetch(orders, "restarted.one.here.pod", late);
    fetch(orders, "recovered.one.here.pod", early);
    fetch(orders, "recovered.one.here.newAddress", early);
    fetch(orders, "restored.two.here.newAddress", early);
    assertThat(orders.producer("/readers/mail").path("copies")).isEmpty();

    for (int i = 1; i < 10; i++) {
      assertThat(fetch(orders, "copy%d.two.there%<d.pod".formatted(i), late).status())
          .isEqualTo(200);
    }
    assertThat(fetch(orders, "last.two.far.pod", late).json().toString()).contains("10 copies");
    assertThat(orders.producer("/readers").path("items"))
        .singleElement()
        .satisfies(reader -> assertThat(reader.path("copies")).hasSize(9));

    // An outage of the producer silences all of them, and must not count.
    orders.inOutbox("UPDATE reader SET seen_at = 0, held_since = 0");
    fetch(orders, "copy9.two.there9.pod", late);
    assertThat(orders.producer("/readers/mail").path("copies")).hasSize(9);
    // A copy that was last seen while the clock was ahead expires like the others.
    orders.inOutbox(
        "UPDATE reader SET seen_at = 4000000000000 WHERE name = (SELECT min(name) FROM reader WHERE name LIKE 'mail~%')");
    eventually(() -> {
      orders.inOutbox("UPDATE reader SET held_since = 0");
      fetch(orders, "copy9.two.there9.pod", late);
      assertThat(orders.producer("/readers/mail").path("copies")).isEmpty();
    });
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void bookmarkOutlastsFetchesWithoutOneAndEachCopyHasItsOwn(Engine engine) throws Exception {
    var orders = orders(engine);
    assertThat(bookmark(orders, "first.one.here.host", "")).isEqualTo("none");
    eventually(() ->
        assertThat(bookmark(orders, "first.one.here.host", ",'bookmark':'a'")).isEqualTo("a"));

    for (var instance :
        List.of("recovered.one.here.host", "recovered.one.here.host", "copy.one.there.pod")) {
      orders.inOutbox("UPDATE reader SET seen_at = seen_at - 2000");
      assertThat(bookmark(orders, instance, "")).isEqualTo("a");
    }

    eventually(
        () -> assertThat(bookmark(orders, "copy.one.there.pod", ",'bookmark':'b'")).isEqualTo("b"));
    assertThat(bookmark(orders, "recovered.one.here.host", "")).isEqualTo("a");
    assertThat(bookmark(orders, "other.two.far.pod", "")).isEqualTo("none");
  }

  private static String bookmark(TestNode producer, String instance, String members) {
    var request =
        "{'consumer':'c','from':'beginning','complete':true,'cursor':'','instance':'%s'%s}"
            .formatted(instance, members);
    return producer
        .producer("POST", "/readers/mail/fetch", request)
        .json()
        .required("bookmark")
        .asText();
  }

  @Test
  void upgradedReplicaThatAReleasedOneHasOvertakenIsNoCopy() throws Exception {
    var orders = orders(Engine.SQLITE);
    var path = "/readers/mail/fetch";
    var released = "{'consumer':'c','from':'beginning','complete':true,'cursor':'%s'}";
    var early =
        orders.producer("POST", path, released.formatted("")).json().path("cursor").asText();
    orders.append("order.noted", "A", 1);
    var late =
        orders.producer("POST", path, released.formatted(early)).json().path("cursor").asText();
    eventually(() -> {
      orders.producer("POST", path, released.formatted(late));
      assertThat(orders.producer("/readers/mail").path("lag").asInt()).isZero();
    });

    assertThat(fetch(orders, "first.one.here.host", early).status()).isEqualTo(200);

    assertThat(orders.producer("/readers/mail").path("copies")).isEmpty();
  }

  private static TestNode.Reply fetch(TestNode producer, String instance, String cursor) {
    return producer.producer(
        "POST",
        "/readers/mail/fetch",
        "{'consumer':'c','from':'beginning','complete':true,'instance':'%s','cursor':'%s'}"
            .formatted(instance, cursor));
  }
}
