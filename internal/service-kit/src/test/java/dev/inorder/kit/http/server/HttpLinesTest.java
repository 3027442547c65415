package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Lines that are answered while they come. */
@Timeout(60)
@Isolated("a server of another test could get the port that was freed")
class HttpLinesTest {
  private static final String OPEN =
      head(
          "POST /lines HTTP/1.1",
          "Host: x",
          "Content-Type: application/x-ndjson",
          "Transfer-Encoding: chunked");

  private Things things = Things.start();

  @AfterEach
  void stop() {
    things.close();
  }

  @Test
  void whatCameIsAnsweredWhileTheRequestGoesOn() throws IOException {
    try (var client = open()) {
      assertThat(client.sendChunk("a\nb\nc").readHead().header("Content-Type"))
          .contains("application/x-ndjson");
      assertThat(client.readChunk()).isEqualTo("\"a\"\n\"b\"\n");
      assertThat(client.sendChunk("d\n").readChunk()).isEqualTo("\"cd\"\n");
      assertThat(client.sendChunk("e").send("0\r\n\r\n").readChunk()).isEqualTo("\"e\"\n");
      assertThat(client.readChunk()).isEmpty();
      assertThat(client.send(head("GET /things/a HTTP/1.1", "Host: x")).read().status())
          .isEqualTo(200);
    }
  }

  @Test
  void aBodyOfAKnownLengthIsAnsweredInTheSameWay() throws IOException {
    var request =
        head(
            "POST /lines HTTP/1.1",
            "Host: x",
            "Content-Type: application/x-ndjson; charset=utf-8",
            "Expect: 100-continue",
            "Content-Length: 3");
    try (var client = RawClient.to(things.port())) {
      assertThat(client.send(request).readHead().status()).isEqualTo(100);
      assertThat(client.send("a\nb").readHead().status()).isEqualTo(200);
      assertThat(client.readChunk()).isEqualTo("\"a\"\n");
      assertThat(client.readChunk()).isEqualTo("\"b\"\n");
      assertThat(client.readChunk()).isEmpty();
    }
  }

  @Test
  void whatFailsIsToldByALastLineAndEndsTheStream() throws IOException {
    try (var client = open()) {
      client.sendChunk("a\n").readHead();
      assertThat(client.readChunk()).isEqualTo("\"a\"\n");
      assertEnds(client.sendChunk("b\nbreak\n"), 503, "storage_unavailable");
    }
  }

  @Test
  void aLineThatIsTooLongEndsTheStream() throws IOException {
    try (var client = open()) {
      client.sendChunk("a\n").readHead();
      assertThat(client.readChunk()).isEqualTo("\"a\"\n");
      assertEnds(client.sendChunk("x".repeat(LineReader.LONGEST + 1)), 413, "payload_too_large");
    }
  }

  @Test
  void theSilenceOfAClientEndsTheStream() throws IOException {
    restartWithSilenceOf(Duration.ofMillis(500));
    try (var client = RawClient.to(things.port())) {
      // In one write, so that the silence cannot begin before the first line.
      client.send(OPEN + "3\r\na\nb\r\n").readHead();
      assertThat(client.readChunk()).isEqualTo("\"a\"\n");
      assertEnds(client, 408, "request_timeout");
    }
  }

  @Test
  void aClientThatNeverReadsIsLetGo() throws IOException {
    restartWithSilenceOf(Duration.ofMillis(500));
    var lines = "x".repeat(1_000).concat("\n").repeat(60);
    try (var client = open()) {
      assertThatThrownBy(
              () -> {
                while (true) {
                  client.sendChunk(lines);
                }
              })
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void aStopEndsAStreamOnceWhatItTookIsAnswered() throws Exception {
    try (var client = open().sendChunk("hold\n")) {
      things.held.await();
      var stop = CompletableFuture.runAsync(things.server::close);
      await().until(this::isDeaf);
      things.release.countDown();
      client.readHead();
      assertThat(client.readChunk()).isEqualTo("\"hold\"\n");
      assertEnds(client, 503, "storage_unavailable");
      stop.join();
    }
  }

  @Test
  void aStopEndsAStreamThatWaitsForItsClient() throws IOException {
    try (var client = open()) {
      client.sendChunk("a\n").readHead();
      assertThat(client.readChunk()).isEqualTo("\"a\"\n");
      var stop = CompletableFuture.runAsync(things.server::close);
      assertEnds(client, 503, "storage_unavailable");
      stop.join();
    }
  }

  @Test
  void thereAreOnlySoManyStreamsAtOnce() throws IOException {
    List<RawClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < LineStreams.MOST; i++) {
        var client = open();
        clients.add(client);
        client.sendChunk("a\n").readHead();
      }
      try (var oneMore = open()) {
        assertThat(oneMore.read().json().path("status").asInt()).isEqualTo(503);
      }
      clients.removeFirst().close();
      await().until(this::isOneMoreTaken);
    } finally {
      for (var client : clients) {
        client.close();
      }
    }
  }

  /** A stream that is refused is answered whole, and so with its length. */
  private boolean isOneMoreTaken() throws IOException {
    try (var client = open()) {
      return client.sendChunk("a\n").readHead().header("Transfer-Encoding").isPresent();
    }
  }

  @Test
  void whereNoLinesAreTakenTheyAreRefused() throws IOException {
    var request =
        head("POST /things/a HTTP/1.1", "Host: x", "Content-Type: application/x-ndjson")
            .replace("\r\n\r\n", "\r\nContent-Length: 0\r\n\r\n");
    RawClient.ask(things.port(), request).isProblem(415, "unsupported_media_type");
  }

  private void restartWithSilenceOf(Duration silence) {
    things.close();
    things = Things.startWithSilenceOf(silence);
  }

  private boolean isDeaf() throws IOException {
    try (var ignored = RawClient.to(things.port())) {
      return false;
    } catch (ConnectException e) {
      return true;
    }
  }

  private RawClient open() throws IOException {
    return RawClient.to(things.port()).send(OPEN);
  }

  private static void assertEnds(RawClient client, int status, String code) throws IOException {
    var last = new ObjectMapper().readTree(client.readChunk());
    assertThat(last.path("status").asInt()).isEqualTo(status);
    assertThat(last.path("code").asText()).isEqualTo(code);
    assertThat(client.readChunk()).isEmpty();
    assertThat(client.isClosedByServer()).isTrue();
  }
}
