package dev.inorder.consumer.subscription.webhook;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import dev.inorder.consumer.Metrics;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.Receiver.Received;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class WebhookTest extends SubscriptionFixture {
  private static final String OTHER_SECRET = "whsec_" + "A".repeat(32);

  private final Engine engine;

  WebhookTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void requestHasTheExactEventAndASignatureForEachSecret() throws Exception {
    subscribe("mail", receiver.webhook("").replace("\"]", "\",\"" + OTHER_SECRET + "\"]"));
    var event = event("订单/7", 1, "order.placed", "{\"text\":\"\\u0000é\",\"total\":12.50}");
    applyTo("?source=" + SOURCE, event);
    awaitHandled("mail");

    var request = receiver.received().getFirst();
    assertThat(request.text())
        .isEqualTo(
            "{\"source\":\"%s\",\"event\":%s,\"state\":\"open\",\"previous_seq\":0,\"attempt\":1}",
            SOURCE, event);
    new Webhook(Receiver.SECRET).verify(request.text(), request.headers().map());
    new Webhook(OTHER_SECRET).verify(request.text(), request.headers().map());
    assertThatThrownBy(() ->
            new Webhook(Receiver.SECRET).verify(request.text() + " ", request.headers().map()))
        .hasMessageContaining("No matching signature");
  }

  @Test
  void kindsFilterEventsAndPreviousSeqNamesTheLastHandledOne() {
    subscribe(
        "mail", "\"kinds\":[\"order.placed\",\"order.paid\",\"reserved\"]," + receiver.webhook(""));
    apply(
        event("A", 1, "order.placed", "{}"),
        event("A", 2, "order.noted", "{}"),
        event("A", 3, "order.paid", "{}"),
        logged("B", 1),
        event("C", 1, "reserved", "{\"amount\":3}"));
    awaitHandled("mail");

    assertThat(summaries()).containsExactlyInAnyOrder("A1 open 0", "A3 settled 1", "C1 reserved 0");
    assertThat(consumer.get("/projection/A").body().path("subscriptions"))
        .isEqualTo(
            Reply.parse(
                """
                [{"name":"mail","state":"active","lag":0,"missed":0,"handled_seq":3,"states":[
                  {"first_seq":1,"last_seq":1,"state":"handled"},{"first_seq":2,"last_seq":2,"state":"unwanted"},
                  {"first_seq":3,"last_seq":3,"state":"handled"}]}]
                """));
    assertThat(consumer.get("/projection/B").body().has("subscriptions")).isFalse();
  }

  @Test
  void fromNowLeavesOutEarlierEvents() {
    apply(logged("A", 1));
    subscribe("mail", "\"from\":\"now\"," + receiver.webhook(""));
    apply(logged("A", 2));
    awaitHandled("mail");
    assertThat(summaries()).containsExactly("A2 open 0");
  }

  @Test
  void fromBeginningReadsArchivedEventsAndEffectsWithoutAState() {
    var amount = "{\"amount\":3}";
    var large = "{\"text\":\"" + "x".repeat(200_000) + "\"}";
    apply(
        event("A", 1, "order.placed", large),
        event("A", 2, "order.paid", "{}"),
        event("B", 1, "reserved", amount),
        event("B", 2, "confirmed", amount),
        event("B", 3, "released", amount),
        logged("C", 1));
    consumer.tables().change("UPDATE effect SET moved_to = NULL");
    archive();

    subscribe("mail", "\"from\":\"beginning\"," + receiver.webhook(""));
    awaitHandled("mail");
    assertThat(summaries())
        .containsExactlyInAnyOrder(
            "A1 open 0",
            "A2 settled 1",
            "B1 reserved 0",
            "B2 confirmed 1",
            "B3 released 2",
            "C1 open 0");
  }

  @Test
  void voidedEventIsNotDelivered() {
    subscribe("mail", receiver.webhook(""));
    consumer.post("/inbox", event("A", 1, "order.paid", "{}"));
    eventually(() -> assertThat(consumer.post("/inbox/A-1/void", BY).word()).isEqualTo("voided"));
    apply(event("A", 2, "order.placed", "{}"));
    awaitHandled("mail");
    assertThat(summaries()).containsExactly("A2 open 0");
  }

  @Test
  void flowsRunInParallelUpToTheConcurrencyAndEachInOrder() {
    var inFlight = new AtomicInteger();
    var peak = new AtomicInteger();
    var full = new CountDownLatch(8);
    receiver.behave((ignored, exchange) -> {
      peak.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
      full.countDown();
      full.await();
      inFlight.decrementAndGet();
      exchange.sendResponseHeaders(200, -1);
    });
    subscribe("mail", receiver.webhook(",\"concurrency\":8"));
    apply(
        IntStream.range(0, 400)
            .mapToObj(i -> logged("F" + i % 20 + ".", i / 20 + 1))
            .toArray(String[]::new));
    awaitHandled("mail");

    assertThat(peak).hasValue(8);
    assertThat(receiver.received().stream().collect(groupingBy(Received::flow)).values())
        .hasSize(20)
        .allSatisfy(flow ->
            assertThat(flow)
                .extracting(Received::seq)
                .isEqualTo(IntStream.rangeClosed(1, 20).boxed().toList()));
  }

  @Test
  void failedEventIsRetriedWithTheSameIdAndHoldsBackOnlyItsFlow() {
    receiver.respondWith(request -> request.step().equals("A1") ? 500 : 200);
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1), logged("A", 2), logged("B", 1), logged("B", 2));
    eventually(
        () -> assertThat(status("mail").at("/last_error/attempts").asInt()).isGreaterThan(1));
    awaitStatus("mail", "/lag", 2);
    assertThat(status("mail").at("/last_error/error").asText()).isEqualTo("status 500");
    assertThat(consumer.get("/subscriptions/mail/flows").items("items", "flow_id"))
        .containsExactly("A");
    assertThat(receiver.steps()).contains("B2").doesNotContain("A2");
    eventually(() ->
        assertThat(Metrics.of(consumer).series())
            .containsEntry("inorder_subscription_lag{subscription=\"mail\"}", 2.0)
            .containsEntry("inorder_subscription_failing_flows{subscription=\"mail\"}", 1.0));

    receiver.respondWith(ignored -> 200);
    awaitHandled("mail");
    var ids = receiver.received().stream().map(request -> request.header("webhook-id"));
    assertThat(ids.distinct()).hasSize(4);
  }

  @Test
  void retryAfterIsHonouredUntilAnOperatorRetries() {
    failForAnHour();
    var failure = status("mail").path("last_error");
    assertThat(
            Duration.between(
                Instant.parse(failure.path("at").asText()),
                Instant.parse(failure.path("retry_at").asText())))
        .hasHours(1);

    receiver.respondWith(ignored -> 200);
    assertThat(consumer.post("/subscriptions/mail/flows/A/retry", BY).word()).isEqualTo("retried");
    awaitHandled("mail");
    assertThat(receiver.steps()).containsExactly("A1", "A1", "A2");
  }

  @Test
  void skipDropsOnlyTheFailedEventAndIsAudited() {
    failForAnHour();
    receiver.respondWith(ignored -> 200);
    var skip = "/subscriptions/mail/flows/A/skip";
    assertThat(consumer.post(skip, BY.replace("}", ",\"seq\":2}")).word()).isEqualTo("not_failing");
    assertThat(consumer.post(skip, BY.replace("}", ",\"dry_run\":true}")).word())
        .isEqualTo("skipped");
    assertThat(status("mail").path("lag").asInt()).isEqualTo(2);

    assertThat(consumer.post(skip, BY).body().path("seq").asInt()).isEqualTo(1);
    assertThat(consumer.post(skip, BY).word()).isEqualTo("not_failing");
    awaitHandled("mail");
    assertThat(summaries()).containsExactly("A1 open 0", "A2 open 0");
    assertThat(consumer.get("/acts?flow_id=A").items("items", "act")).containsExactly("skip");
    assertThat(consumer.tables().rows("SELECT entry FROM audit").getLast())
        .contains("subscription mail, seq 1 of flow A", "tester");
  }

  @Test
  void pauseSurvivesARestartAndKeepsEvents() {
    subscribe("mail", receiver.webhook(""));
    assertThat(consumer.post("/subscriptions/mail/pause", BY).word()).isEqualTo("paused");
    assertThat(consumer.post("/subscriptions/mail/pause", BY).word()).isEqualTo("unchanged");
    apply(logged("A", 1));
    restart();
    awaitQueued(1);
    assertThat(status("mail").path("reason").asText()).isEqualTo("a test");
    assertThat(receiver.steps()).isEmpty();

    assertThat(consumer.post("/subscriptions/mail/resume", BY).word()).isEqualTo("resumed");
    awaitHandled("mail");
    assertThat(receiver.steps()).containsExactly("A1");
  }

  @Test
  void status410PausesUntilResumed() {
    receiver.respondWith(ignored -> 410);
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("mail", "/state", "paused");
    assertThat(status("mail").path("reason").asText()).contains("410");

    receiver.respondWith(ignored -> 200);
    consumer.post("/subscriptions/mail/resume", BY);
    awaitHandled("mail");
    assertThat(receiver.steps()).containsExactly("A1", "A1");
  }

  @Test
  void unreachableEndpointIsProbedAsAWholeAndRecovers() {
    receiver.stop();
    subscribe("mail", receiver.webhook(",\"concurrency\":2"));
    applyFlows("F", 300);
    eventually(
        () -> assertThat(status("mail").at("/last_error/attempts").asInt()).isGreaterThan(1));
    assertThat(status("mail").path("state").asText()).isEqualTo("down");
    assertThat(status("mail").path("reason").asText()).startsWith("cannot connect");
    assertThat(status("mail").path("failing_flows").asInt()).isBetween(1, 2);

    receiver.start();
    awaitHandled("mail");
    awaitStatus("mail", "/state", "active");
    assertThat(receiver.steps()).hasSize(300);
  }

  @Test
  void endpointThatRejectsEveryEventSoFarStillGetsAGoodOneAmongThem() {
    receiver.respondWith(request -> request.flow().equals("good") ? 200 : 500);
    subscribe("mail", receiver.webhook(",\"concurrency\":2"));
    applyFlows("F", 300);
    awaitStatus("mail", "/state", "down");
    assertThat(receiver.steps()).hasSizeLessThan(250);

    apply(logged("good", 1));
    applyFlows("G", 20);
    eventually(() -> assertThat(receiver.steps()).contains("good1"));
  }

  @Test
  void outageEndsWhenNothingIsLeftToProbeWith() {
    receiver.stop();
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("mail", "/state", "down");
    awaitStatus("mail", "/failing_flows", 1);

    consumer.post("/subscriptions/mail/flows/A/skip", BY);

    awaitStatus("mail", "/state", "active");
  }

  @Test
  void malformedProgressPositionDoesNotPause() {
    subscribe("mail", receiver.webhook(""));
    consumer.get("/progress?after=null");

    apply(logged("A", 1));

    awaitHandled("mail");
  }

  @Test
  void oneSubscriptionGetsTheEventsOfAllSources() {
    applyTo("?source=" + SOURCE, logged("A", 1));
    subscribe("mail", "\"from\":\"now\"," + receiver.webhook(""));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + SOURCE, logged("A", 2));
    applyTo("?source=" + OTHER_SOURCE, logged("A", 1));
    awaitHandled("mail");
    assertThat(receiver.received())
        .extracting(request -> request.json().path("source").asText() + " " + request.step())
        .containsExactlyInAnyOrder(SOURCE + " A2", OTHER_SOURCE + " A1");
  }

  @Test
  void traceContinuesIntoTheRequest() {
    var trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    subscribe("mail", receiver.webhook(""));
    var body = BodyPublishers.ofString(logged("A", 1));
    consumer.send(consumer.json("/inbox").header("traceparent", trace).POST(body).build());
    eventually(() ->
        assertThat(receiver.received())
            .extracting(request -> request.header("traceparent"))
            .containsExactly(trace));
  }

  @Test
  void refillOfALostConsumerPausesWebhooks() throws IOException {
    apply(logged("A", 1));
    var position = consumer.get("/progress").body().path("next").asText();
    var file =
        Files.writeString(
            folder.resolve("subscriptions.yaml"), "mail: {" + receiver.webhook("") + "}");
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    settings.put("CONSUMER_DB", newDatabase());
    restart();

    assertThat(consumer.get("/progress?after=" + position).body().path("from_start").asBoolean())
        .isTrue();
    apply(logged("A", 1));
    awaitQueued(1);
    assertThat(status("mail").path("state").asText()).isEqualTo("paused");
    assertThat(status("mail").path("reason").asText()).contains("restored or lost");
    assertThat(receiver.steps()).isEmpty();
  }

  @Test
  void successOfARequestFromBeforeARestoreDoesNotOvertakeRestoredEvents() {
    var isRestored = new AtomicBoolean();
    receiver.respondWith(request -> {
      if (request.text().contains("\"seq\":2") && !isRestored.getAndSet(true)) {
        // The queue as it was before seq 1 was handled.
        consumer.tables().change("DELETE FROM subscription_cursor");
        consumer.tables().change("UPDATE subscription_event SET ready = 0");
        consumer
            .tables()
            .change(
                "INSERT INTO subscription_event (subscription, flow_id, seq, position, ready) SELECT id, 'A', 1, 1, 1 FROM subscription");
      }
      return 204;
    });
    subscribe("mail", receiver.webhook(""));

    apply(logged("A", 1), logged("A", 2));

    eventually(() -> assertThat(receiver.steps()).containsExactly("A1", "A2", "A1", "A2"));
    assertThat(receiver.received().get(2).text()).contains("\"previous_seq\":0");
    assertThat(receiver.received().get(3).text()).contains("\"previous_seq\":1");
  }

  @Test
  void damagedBodyFailsItsFlowAndIsNotSent() {
    apply(logged("A", 1), logged("B", 1));
    consumer.tables().change("UPDATE inbox SET body = substr(body, 1, 20) WHERE flow_id = 'A'");
    subscribe("mail", "\"from\":\"beginning\"," + receiver.webhook(""));
    awaitStatus("mail", "/lag", 1);
    eventually(
        () -> assertThat(status("mail").at("/last_error/error").asText()).contains("damaged"));
    assertThat(receiver.steps()).containsExactly("B1");
  }

  @Test
  void deleteRemovesRowsAndMetrics() {
    receiver.respondWith(request -> request.flow().equals("A") ? 500 : 200);
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1), logged("B", 1));
    awaitStatus("mail", "/lag", 1);

    assertThat(consumer.deleteAnyway("/subscriptions/mail").word()).isEqualTo("deleted");
    assertThat(consumer.delete("/subscriptions/mail").word()).isEqualTo("not_found");
    for (var table : List.of("feed", "event", "cursor")) {
      eventually(() ->
          assertThat(consumer.tables().rows("SELECT 1 FROM subscription_" + table)).isEmpty());
    }
    eventually(() ->
        assertThat(Metrics.of(consumer).series().keySet()).noneMatch(key -> key.contains("mail")));
  }

  private void failForAnHour() {
    receiver.behave((ignored, exchange) -> {
      exchange.getResponseHeaders().add("Retry-After", "3600");
      exchange.sendResponseHeaders(429, -1);
    });
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1), logged("A", 2));
    awaitStatus("mail", "/failing_flows", 1);
  }

  private void awaitQueued(int events) {
    eventually(() ->
        assertThat(consumer.tables().rows("SELECT 1 FROM subscription_event")).hasSize(events));
  }

  /** Each request's step, state and previous_seq. */
  private List<String> summaries() {
    return receiver.received().stream()
        .map(request ->
            "%s %s %s"
                .formatted(
                    request.step(),
                    request.json().path("state").asText(),
                    request.json().path("previous_seq")))
        .toList();
  }
}
