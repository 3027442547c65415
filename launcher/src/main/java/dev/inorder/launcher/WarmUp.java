package dev.inorder.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * Asks a program that is none, as commands do, so that the classes which that takes can be archived
 * ({@code build/archive-commands}).
 */
final class WarmUp {
  private static final List<String> COMMANDS =
      List.of(
          "--help",
          "flow",
          "flow A",
          "advance A reserved --amount 1",
          "advance A a.b --data {}",
          "outbox");

  /** Has something of every answer that is asked for. */
  private static final String ANSWER =
      """
      {"seq":1,"relay":true,"items":[{"event":{"seq":1}}],"next_cursor":null,"as_of":"2026-12-18T01:02:03.004Z"}\
      """;

  private WarmUp() {}

  public static void main(String[] arguments) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    var server = HttpServer.create(address, 0);
    server.createContext("/", WarmUp::answer);
    server.start();
    try {
      runCommands(" --producer http://127.0.0.1:" + server.getAddress().getPort());
    } finally {
      // Its thread would keep the JVM, and with it the user's command, waiting forever.
      server.stop(0);
    }
  }

  private static void runCommands(String producer) {
    var nowhere = new PrintWriter(Writer.nullWriter());
    for (var command : COMMANDS) {
      var whole = command.startsWith("-") ? command : command + producer;
      int exitCode = InorderCommand.execute(nowhere, nowhere, whole.split(" ", -1));
      if (exitCode != 0) {
        throw new IllegalStateException(whole + " exited with code " + exitCode);
      }
    }
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      var body = ANSWER.getBytes(UTF_8);
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
