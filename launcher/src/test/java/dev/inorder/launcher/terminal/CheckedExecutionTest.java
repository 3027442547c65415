package dev.inorder.launcher.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.InorderCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedExecutionTest {
  private final StringWriter errors = new StringWriter();
  private HttpServer producer;

  @BeforeEach
  void serveEmptyLists() throws IOException {
    producer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    producer.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isConsumer = exchange.getRequestURI().getPath().startsWith("/consumer");
            var body = isConsumer ? "{\"code\":\"busy\"}" : "{\"items\":[],\"relay\":true}";
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(isConsumer ? 503 : 200, body.length());
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          }
        });
    producer.start();
  }

  @AfterEach
  void stop() {
    producer.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--version",
        "--help",
        "backup --help",
        "completion bash",
        "outbox --producer=URL",
        "outbox --json --producer=URL"
      })
  void commandFailsIfItsOutputCannotBeWritten(String line) throws IOException {
    assertThat(run(new StringWriter(), line)).isZero();
    var closed = Writer.nullWriter();
    closed.close();
    assertThat(run(closed, line)).isEqualTo(ExitCode.BROKEN.code());
    assertThat(errors.toString()).contains("failed to write to standard output");
  }

  @Test
  void typesFailsIfTheNamedConsumerIsUnavailable() {
    var output = new StringWriter();
    assertThat(run(output, "types --producer=URL --consumer=URL/consumer"))
        .isEqualTo(ExitCode.UNAVAILABLE.code());
    assertThat(output.toString()).isNotEmpty();
  }

  private int run(Writer out, String line) {
    var url = "http://127.0.0.1:" + producer.getAddress().getPort();
    return InorderCommand.execute(
        new PrintWriter(out), new PrintWriter(errors, true), line.replace("URL", url).split(" "));
  }
}
