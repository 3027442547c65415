package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that hold connections and send nothing, or too little. */
@Tag("proof")
class HttpConnectionsTest {
  private static final String GET = head("GET /things/a HTTP/1.1", "Host: x");

  private final Things things = Things.startWithBodiesWithin(Duration.ofSeconds(2));
  private final List<RawClient> clients = new ArrayList<>();

  @AfterEach
  void stop() throws IOException {
    for (var client : clients) {
      client.close();
    }
    things.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "GET /things/a HTTP/1.1\r\nHost: x\r\nX: y",
        "POST /things/a HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{"
      })
  void whoeverSendsNothingMakesRoomForWhoeverDoes(String beginning) throws IOException {
    for (int i = 0; i < 3 * Things.CONNECTIONS; i++) {
      open().send(beginning);
    }
    assertThat(open().send(GET).read().status()).isEqualTo(200);
    assertThat(clients.getFirst().isClosedByServer()).isTrue();
  }

  @Test
  void aHeadThatStopsComingEndsItsConnection() throws IOException {
    assertThat(open().send("GET /things/a HT").isClosedByServer()).isTrue();
  }

  @Test
  void theDeadlineOfAHeadIsNotThatOfItsConnection() throws IOException {
    var client = open().send("GET /things/a HT");
    var slow = open().send("GET /things/a HT");
    client.send("TP/1.1\r\nHost: x\r\n\r\n");
    assertThat(client.read().status()).isEqualTo(200);
    assertThat(slow.isClosedByServer()).isTrue();
    assertThat(client.send(GET).read().status()).isEqualTo(200);
  }

  private RawClient open() throws IOException {
    var client = RawClient.to(things.port());
    clients.add(client);
    return client;
  }
}
