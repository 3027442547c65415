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
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A consumer of the second release refuses a definition that has the key after. */
class ReleasedConsumerTest {
  private final List<HttpServer> servers = new CopyOnWriteArrayList<>();
  private final List<String> stored = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void registerGivesItTheTypeWithoutTimeouts(@TempDir Path folder) throws IOException {
    var file = folder.resolve("job.yaml");
    Files.writeString(
        file, "type: job\ninitial: busy\nstates: {busy: {on: {ran: busy}, after: {1h: ran}}}");
    var output = new StringWriter();
    var writer = new PrintWriter(output);

    int exitCode =
        InorderCommand.execute(
            writer,
            writer,
            "types",
            "register",
            file.toString(),
            "--producer=" + serve(_ -> false),
            "--consumer=" + serve(body -> body.contains("\"after\"")));

    assertThat(exitCode).as(output.toString()).isZero();
    assertThat(stored).hasSize(2).first().asString().contains("\"after\":{\"1h\":\"ran\"},");
    assertThat(stored.getLast())
        .isEqualTo(stored.getFirst().replace("\"after\":{\"1h\":\"ran\"},", ""));
  }

  private String serve(Predicate<String> refuses) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    servers.add(server);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean isRefused = refuses.test(body);
            if (!isRefused && !body.isEmpty()) {
              stored.add(body);
            }
            var response =
                isRefused ? "{\"status\":400,\"code\":\"invalid_request\"}" : "{\"items\":[]}";
            exchange.sendResponseHeaders(isRefused ? 400 : 200, 0);
            exchange.getResponseBody().write(response.getBytes(UTF_8));
          }
        });
    server.start();
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }
}
