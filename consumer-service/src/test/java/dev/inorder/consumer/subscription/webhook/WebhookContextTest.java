package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver.Received;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What a request says beside the event: its commit time, trace, attempt and source. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class WebhookContextTest extends SubscriptionFixture {
  private static final String CONTEXT = " " + TIME + " " + TRACE + " ";

  private final Engine engine;

  WebhookContextTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void retryHasTheNextAttemptAndTheSameIdAndContext() {
    receiver.respondWith(request ->
        request.step().equals("A1") && request.json().path("attempt").asInt() == 1 ? 500 : 204);
    subscribe("mail", receiver.webhook(""));
    applyWithContext("", logged("A", 1));
    apply(logged("A", 2));
    awaitHandled("mail");

    assertThat(contexts())
        .containsExactly("A1" + CONTEXT + 1, "A1" + CONTEXT + 2, "A2 absent absent 1");
    assertThat(ids().getFirst()).isEqualTo(ids().get(1)).isNotEqualTo(ids().getLast());
  }

  @Test
  void bodyThatWouldGetAnotherIdIsNotSent() {
    apply(logged("A", 1));
    consumer.tables().change("UPDATE inbox SET body = replace(body, '{}', '{ }')");
    subscribe("mail", "\"from\":\"beginning\"," + receiver.webhook(""));

    eventually(
        () -> assertThat(status("mail").at("/last_error/error").asText()).contains("damaged"));
    assertThat(receiver.steps()).isEmpty();
  }

  @Test
  void archivedAndLargeEventsKeepTheirContext() {
    var amount = "{\"amount\":3}";
    applyWithContext(
        "",
        logged("A", 1),
        event("B", 1, "reserved", amount),
        event("B", 2, "confirmed", amount),
        event("B", 3, "released", amount),
        event("C", 1, "log.noted", "{\"text\":\"" + "x".repeat(5_000) + "\"}"));
    archive();

    subscribe("mail", "\"from\":\"beginning\"," + receiver.webhook(""));
    awaitHandled("mail");

    assertThat(contexts())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of("A1", "B1", "B2", "B3", "C1").map(step -> step + CONTEXT + 1).toList());
    assertThat(receiver.received())
        .extracting(request -> request.header("traceparent"))
        .containsOnly(TRACE);
  }

  @Test
  void namedSourceIsShownByItsNameAndKeepsItsWebhookIds() {
    receiver.respondWith(request ->
        request.text().contains(SOURCE) || request.text().contains("orders") ? 500 : 204);
    subscribe("mail", receiver.webhook(""));
    applyTo("?source=" + SOURCE, logged("A", 1));
    awaitStatus("mail", "/last_error/source", SOURCE);
    consumer.tables().change("UPDATE source SET name = 'orders' WHERE one = 1");
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyWithContext("?source=" + OTHER_SOURCE, logged("A", 1));

    awaitStatus("mail", "/last_error/source", "orders");
    eventually(() -> assertThat(requestsOf("orders")).isNotEmpty());
    eventually(() -> assertThat(requestsOf(OTHER_SOURCE)).isNotEmpty());
    assertThat(consumer.get("/subscriptions/mail/flows").items("items", "source"))
        .containsExactly("orders");
    assertThat(requestsOf("orders").getFirst().header("webhook-id"))
        .isEqualTo(requestsOf(SOURCE).getFirst().header("webhook-id"))
        .isNotEqualTo(requestsOf(OTHER_SOURCE).getFirst().header("webhook-id"));
    assertThat(contexts()).contains("A1" + CONTEXT + 1);
  }

  private List<Received> requestsOf(String source) {
    return receiver.received().stream()
        .filter(request -> request.json().path("source").asText().equals(source))
        .toList();
  }

  private List<String> ids() {
    return receiver.received().stream().map(request -> request.header("webhook-id")).toList();
  }

  private List<String> contexts() {
    return receiver.received().stream()
        .map(request ->
            Stream.of("committed_at", "traceparent", "attempt")
                .map(name -> request.json().path(name).asText("absent"))
                .collect(Collectors.joining(" ", request.step() + " ", "")))
        .toList();
  }
}
