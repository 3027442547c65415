package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Receivers that misbehave, on loopback. */
@Tag("proof")
class BadReceiverTest extends SubscriptionFixture {
  private static final String TIMEOUT = "no response within 1000 ms";

  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  /** What a receiver sends once, what it then repeats and how slowly, and the recorded error. */
  enum Fault {
    HANG("", "", 50, TIMEOUT),
    DRIPPING_HEADERS("HTTP/1.1 200 OK\r\nX: ", "x", 50, TIMEOUT),
    ENDLESS_HEADERS("HTTP/1.1 200 OK\r\n", "X: y\r\n".repeat(1_000), 0, "no response"),
    ENDLESS_INTERIM_RESPONSES("", "HTTP/1.1 102 Processing\r\n\r\n", 1, ""),
    DRIPPING_BODY("HTTP/1.1 500 No\r\n\r\n", "x", 50, "status 500"),
    ENDLESS_BODY("HTTP/1.1 500 No\r\n\r\n", "x".repeat(8_000), 0, "status 500: xxx"),
    CONTROL_CHARACTERS(
        "HTTP/1.1 500 No\r\n\r\n", "a\0\033[2J\n", 0, "status 500: a\\u0000\\u001b[2J a"),
    NOT_HTTP("", "\0".repeat(500) + "\r\n", 0, "no response"),
    RESET("", "", 0, "no response");

    private final String head;
    private final String repeated;
    private final int pauseMs;
    private final String error;

    Fault(String head, String repeated, int pauseMs, String error) {
      this.head = head;
      this.repeated = repeated;
      this.pauseMs = pauseMs;
      this.error = error;
    }

    void serve(Socket socket) throws IOException, InterruptedException {
      try (socket) {
        socket.setSoLinger(true, 0);
        socket.getInputStream().read();
        OutputStream out = socket.getOutputStream();
        out.write(head.getBytes(UTF_8));
        while (this != RESET) {
          out.write(repeated.getBytes(UTF_8));
          Thread.sleep(pauseMs);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void faultIsAFailedAttemptWithAShortError(Fault fault) throws IOException {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
      var _ =
          threads.submit(() -> {
            while (!server.isClosed()) {
              var socket = server.accept();
              var ignored =
                  threads.submit(() -> {
                    fault.serve(socket);
                    return true;
                  });
            }
            return true;
          });
      try {
        subscribe(
            "bad",
            receiver
                .webhook(",\"timeout_ms\":1000")
                .replace(":" + receiver.port(), ":" + server.getLocalPort()));
        apply(logged("A", 1));

        eventually(() ->
            assertThat(status("bad").at("/last_error/error").asText())
                .isNotEmpty()
                .startsWith(fault.error)
                .hasSizeLessThan(1_300)
                .doesNotContainPattern("\\p{Cc}"));
        assertThat(status("bad").path("lag").asInt()).isOne();
      } finally {
        threads.shutdownNow();
      }
    }
  }

  @Test
  void endlessBodyOfASuccessIsNotRead() {
    receiver.behave((ignored, exchange) -> {
      exchange.sendResponseHeaders(200, 0);
      while (true) {
        exchange.getResponseBody().write(new byte[8_000]);
      }
    });
    subscribe("mail", receiver.webhook(",\"timeout_ms\":120000"));

    apply(logged("A", 1), logged("A", 2));

    awaitHandled("mail");
    assertThat(receiver.steps()).containsExactly("A1", "A2");
  }

  @Test
  void redirectIsNotFollowed() {
    try (var target = new Receiver().start()) {
      receiver.behave((ignored, exchange) -> {
        exchange.getResponseHeaders().add("Location", target.url());
        exchange.sendResponseHeaders(307, -1);
      });
      subscribe("mail", receiver.webhook(""));

      apply(logged("A", 1));

      awaitStatus("mail", "/last_error/error", "status 307 (redirects are not followed)");
      assertThat(target.received()).isEmpty();
    }
  }

  @Test
  void hangingReceiverHoldsOnlyItsConcurrencyAndDelaysNoOtherSubscription() {
    var release = new CountDownLatch(1);
    try (var hanging = new Receiver().start()) {
      hanging.behave((ignored, exchange) -> {
        release.await();
        exchange.sendResponseHeaders(200, -1);
      });
      subscribe("stuck", hanging.webhook(",\"concurrency\":40,\"timeout_ms\":120000"));
      subscribe("mail", receiver.webhook(""));
      applyFlows("F", 500);
      eventually(() -> assertThat(hanging.received()).hasSize(40));

      applyFlows("G", 100);

      awaitHandled("mail");
      assertThat(receiver.received()).hasSize(600);
      assertThat(hanging.received()).hasSize(40);
      release.countDown();
      awaitHandled("stuck");
    }
  }

  @Test
  void largeHangingEventsAreBoundedAndDelayNoSmallOne() {
    var never = new CountDownLatch(1);
    receiver.behave((request, exchange) -> {
      if (request.flow().startsWith("L")) {
        never.await();
      }
      exchange.sendResponseHeaders(200, -1);
    });
    subscribe("mail", receiver.webhook(",\"concurrency\":64,\"timeout_ms\":120000"));
    var large = "{\"text\":\"" + "x".repeat(200_000) + "\"}";
    apply(
        IntStream.range(0, 20)
            .mapToObj(i -> event("L" + i, 1, "log.noted", large))
            .toArray(String[]::new));
    eventually(() -> assertThat(receiver.received()).hasSize(11));

    apply(logged("A", 1));

    awaitStatus("mail", "/lag", 20);
    assertThat(receiver.steps()).hasSize(12).contains("A1");
  }

  @Test
  void temporarySubscriptionIsDeletedAfterAMinuteWithoutItsReceiver() {
    var ahead = new AtomicLong();
    consumer.close();
    start(() -> Instant.now().plusSeconds(ahead.get()));
    receiver.stop();
    subscribe("temporary", receiver.webhook(",\"temporary\":true"));
    subscribe("lasting", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("temporary", "/state", "down");
    awaitStatus("lasting", "/state", "down");

    ahead.set(61);

    eventually(() ->
        assertThat(consumer.get("/subscriptions").items("items", "name"))
            .containsExactly("lasting"));
  }
}
