package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.operations.OperationsRoutes;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients of a server that answers each address one request a second. */
class RateLimitTest {
  private final List<HttpEvent> events = Collections.synchronizedList(new ArrayList<>());
  private final HttpServer server =
      HttpServer.start(
          new Entrance("127.0.0.1", 0, Optional.empty(), _ -> {}, Optional.empty(), Optional.of(1)),
          new OperationsRoutes(
                  new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), Optional::empty)
              .routes(),
          events::add);
  private RawClient client;

  @BeforeEach
  void connect() throws IOException {
    client = RawClient.to(server.port());
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void whoeverAsksTooOftenIsToldSoAndIsAnsweredAgainLater() throws IOException {
    awaitAnswer(429).isProblem(429, "too_many_requests");
    assertThat(events).contains(new HttpEvent.TooMany());
    awaitAnswer(200);
  }

  @Test
  void theHealthOfTheProgramIsToldAllTheSame() throws IOException {
    awaitAnswer(429);
    for (int i = 0; i < 10; i++) {
      assertThat(ask(client, "/health/live").status()).isEqualTo(200);
      assertThat(ask(client, "/health/ready").status()).isEqualTo(200);
    }
  }

  @Test
  void otherAddressesAreAnswered() throws IOException {
    awaitAnswer(429);
    try (var other = RawClient.from("127.0.0.2", server.port())) {
      assertThat(ask(other, "/metrics").status()).isEqualTo(200);
    }
  }

  /** All on one connection, which a refusal does not end. */
  private RawClient.Response awaitAnswer(int status) {
    return await().until(() -> ask(client, "/metrics"), answer -> answer.status() == status);
  }

  private static RawClient.Response ask(RawClient client, String path) throws IOException {
    return client.send(head("GET " + path + " HTTP/1.1", "Host: x")).read();
  }
}
