package dev.inorder.producer.append;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.producer.RunningProducer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Iterator;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** POST /flows/advance with lines: steps without an end, answered while they come. */
@Timeout(60)
@Tag("proof")
class AdvanceLinesTest {
  private static final String TYPE = "application/x-ndjson";

  private final RunningProducer producer;

  AdvanceLinesTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void stepsAreCommittedAndAnsweredWhileTheRequestIsOpen() throws IOException {
    try (var client = new Client(producer.port())) {
      client.send(wish("A", 1));
      assertThat(client.next())
          .hasToString(
              """
              {"result":"committed","event":{"event_id":"A-1","flow_id":"A","kind":"reserved",\
              "payload":{"amount":3},"schema":1,"seq":1},\
              "flow":{"flow_id":"A","seq":1,"state":"reserved","amount":3},"status":201}\
              """);
      assertThat(producer.rows()).isEqualTo(Map.of("flow", 1L, "outbox", 1L));
      client.send(wish("A", 2) + wish("A", 3));
      assertThat(client.nextStatus()).isEqualTo(201);
      assertThat(client.nextStatus()).isEqualTo(201);
    }
  }

  @Test
  void aLineThatIsNoAdvanceTouchesNoOther() {
    var lines = wish("A", 1) + "{\"flow_id\"\n" + "{}\n" + wish("A", 3) + "\n" + wish("A", 2);
    var request = producer.request("/flows/advance").header("Content-Type", TYPE);
    var answer = producer.send(request.POST(BodyPublishers.ofString(lines)));
    assertThat(answer.header("Content-Type")).contains(TYPE);
    assertThat(answer.body().lines().map(AdvanceLinesTest::status))
        .containsExactly(201, 400, 400, 412, 201);
  }

  @Test
  void aHeaderThatCannotBeMeantForAllOfThemIsRefusedBeforeTheFirst() {
    var request =
        producer
            .request("/flows/advance")
            .header("Content-Type", TYPE)
            .header("Idempotency-Key", "A-1");
    producer
        .send(request.POST(BodyPublishers.ofString(wish("A", 1))))
        .isInvalidAt("/Idempotency-Key");
    assertThat(producer.rows()).isEmpty();
  }

  @Test
  void whereTheStorageFailsALastLineSaysSoAndTheRestIsSentAgain() throws Exception {
    try (var client = new Client(producer.port());
        var other = DriverManager.getConnection("jdbc:sqlite:" + producer.database());
        var statement = other.createStatement()) {
      client.send(wish("A", 1));
      assertThat(client.nextStatus()).isEqualTo(201);
      statement.execute("BEGIN IMMEDIATE");
      client.send(wish("A", 2));
      assertThat(client.next().path("code").asText()).isEqualTo("storage_unavailable");
      assertThat(client.isAtEnd()).isTrue();
    }
    try (var client = new Client(producer.port())) {
      client.send(wish("A", 1) + wish("A", 2));
      assertThat(client.nextStatus()).isEqualTo(200);
      assertThat(client.nextStatus()).isEqualTo(201);
    }
  }

  @Test
  void aStopDoesNotWaitForAnOpenStream() throws IOException {
    try (var client = new Client(producer.port())) {
      client.send(wish("A", 1));
      assertThat(client.nextStatus()).isEqualTo(201);
      var stop = producer.stop();
      assertThat(client.nextStatus()).isEqualTo(503);
      assertThat(client.isAtEnd()).isTrue();
      stop.join();
    }
    assertThat(producer.rows()).isEqualTo(Map.of("flow", 1L, "outbox", 1L));
  }

  @Test
  void aStreamDoesNotWaitForALedger() {
    var request = producer.request("/flows/advance?wait=accepted").header("Content-Type", TYPE);
    producer.send(request.POST(BodyPublishers.ofString(wish("A", 1)))).isInvalidAt("/wait");
    assertThat(producer.rows()).isEmpty();
  }

  private static String wish(String flow, int seq) {
    return "{\"flow_id\":\"" + flow + "\"," + RunningProducer.step(flow, seq).substring(1) + "\n";
  }

  private static int status(String line) {
    return json(line).path("status").asInt();
  }

  private static JsonNode json(String line) {
    try {
      return new ObjectMapper().readTree(line);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads answers while it is still sending, which the client of the JDK does not. */
  private static final class Client implements AutoCloseable {
    private final Socket socket;
    private final Iterator<String> results;

    Client(int port) throws IOException {
      this.socket = new Socket(InetAddress.getLoopbackAddress(), port);
      var head =
          """
          POST /flows/advance HTTP/1.1\r
          Host: localhost\r
          Content-Type: application/x-ndjson\r
          Transfer-Encoding: chunked\r
          \r
          """;
      socket.getOutputStream().write(head.getBytes(UTF_8));
      // What stands between the results is HTTP's.
      this.results =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
              .lines()
              .filter(line -> line.startsWith("{"))
              .iterator();
    }

    void send(String lines) throws IOException {
      var chunk = "%x\r\n%s\r\n".formatted(lines.length(), lines);
      socket.getOutputStream().write(chunk.getBytes(UTF_8));
    }

    JsonNode next() {
      return json(results.next());
    }

    int nextStatus() {
      return next().path("status").asInt();
    }

    boolean isAtEnd() {
      return !results.hasNext();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
