package dev.inorder.launcher.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.InorderCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each service is sent of a type's timeouts. */
class TypeTimeoutsTest {
  private static final String JOB = "type: job\ninitial: busy\nstates: {busy: {on: {ran: busy}%s}}";
  private static final String UNTIMED =
      "{\"initial\":\"busy\",\"states\":{\"busy\":{\"on\":{\"ran\":\"busy\"}}},\"type\":\"job\"}";
  private static final String TIMED =
      UNTIMED.replace("\"on\"", "\"after\":{\"1h\":\"ran\"},\"on\"");

  private final Path folder;
  private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
  private final List<String> stored = new CopyOnWriteArrayList<>();

  TypeTimeoutsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void onlyTheProducerIsToldOfOff() throws IOException {
    register(JOB.formatted(", after: off"), serve("updated"), serve("updated"));

    assertThat(stored).containsExactly(TIMED.replace("{\"1h\":\"ran\"}", "\"off\""), UNTIMED);
  }

  @Test
  void consumerGetsTheTimeoutThatTheProducerKept() throws IOException {
    register(JOB.formatted(""), serve("subset"), serve("updated"));

    assertThat(stored).containsExactly(UNTIMED, TIMED);
  }

  private void register(String definition, String producer, String consumer) throws IOException {
    var file = Files.writeString(folder.resolve("job.yaml"), definition);
    var output = new StringWriter();
    var writer = new PrintWriter(output);

    int exitCode =
        InorderCommand.execute(
            writer,
            writer,
            "types",
            "register",
            "--rollback",
            file.toString(),
            "--producer=" + producer,
            "--consumer=" + consumer);

    assertThat(exitCode).as(output.toString()).isZero();
  }

  private String serve(String result) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (!body.isEmpty()) {
              stored.add(body);
            }
            var response =
                body.isEmpty() && exchange.getRequestURI().getPath().endsWith("/job")
                    ? TIMED
                    : "{\"items\":[],\"sources\":[],\"relay\":true,\"result\":\"%s\"}"
                        .formatted(result);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
          }
        });
    server.start();
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
