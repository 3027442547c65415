package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bodies that do not come whole before their deadline. */
@Tag("proof")
class HttpBodyDeadlineTest {
  /** So long that a whole request is answered within it on a machine under load. */
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private static final String POST =
      "POST /things/a HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n";

  private final Things things = Things.startWithBodiesWithin(DEADLINE);

  @AfterEach
  void stop() {
    things.close();
  }

  @Test
  void aBodyThatStopsComingIsAnsweredAtTheDeadline() throws IOException {
    try (var client = RawClient.to(things.port())) {
      client.send(POST + "Content-Length: 2\r\n\r\n{");
      client.read().isProblem(408, "request_timeout");
      assertThat(client.isClosedByServer()).isTrue();
    }
  }

  @Test
  void aBodyThatDripsIsAnsweredAtTheDeadlineAndHoldsUpNobody() throws IOException {
    // The first request of a JVM loads classes, which can take longer than the deadline.
    RawClient.ask(things.port(), head("GET /things/b HTTP/1.1", "Host: x"));
    try (var client = RawClient.to(things.port());
        var dripping = Executors.newSingleThreadScheduledExecutor()) {
      client.send(POST + "Content-Length: 100\r\n\r\n");
      var _ = dripping.scheduleAtFixedRate(() -> drip(client), 0, 100, TimeUnit.MILLISECONDS);
      var answer = CompletableFuture.supplyAsync(() -> read(client));
      var other = RawClient.ask(things.port(), head("GET /things/b HTTP/1.1", "Host: x"));
      assertThat(other.status()).isEqualTo(200);
      assertThat(answer).isNotDone();
      answer.join().isProblem(408, "request_timeout");
      dripping.shutdownNow();
    }
  }

  @Test
  void theDeadlineOfABodyIsNotThatOfItsConnection() throws IOException {
    try (var client = RawClient.to(things.port());
        var slow = RawClient.to(things.port())) {
      client.send(POST + "Content-Length: 2\r\n\r\n{}");
      assertThat(client.read().status()).isEqualTo(200);
      slow.send(POST + "Content-Length: 2\r\n\r\n");
      slow.read().isProblem(408, "request_timeout");
      client.send(POST + "Content-Length: 2\r\n\r\n{}");
      assertThat(client.read().status()).isEqualTo(200);
    }
  }

  private static void drip(RawClient client) {
    try {
      client.send("x");
    } catch (IOException e) {
      throw new IllegalStateException("the server has ended the connection", e);
    }
  }

  private static RawClient.Response read(RawClient client) {
    try {
      return client.read();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
