package dev.inorder.system.handlers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A webhook endpoint on loopback. It appends to a file when it sees a request, and again before it
 * acknowledges one. The writes are unbuffered, so they survive SIGKILL.
 */
public final class Receiver implements AutoCloseable {
  static final String SAW = "saw";
  static final String ACKNOWLEDGED = "acknowledged";

  /** Ends each entry, so that one that a kill cut short can be told apart. */
  static final String END = " .";

  private static final int FAILS_ONE_IN = 50;

  private final HttpServer server;
  private final Path log;
  private final Predicate<String> accepts;

  /** Responds 204 to the bodies that it accepts, and 500 to the others. */
  public Receiver(int port, Path log, Predicate<String> accepts) throws IOException {
    this.log = log;
    this.accepts = accepts;
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 64);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  /** The arguments are a port, a log file and a seed. */
  public static void main(String[] arguments) throws IOException {
    var random = new Random(Long.parseLong(arguments[2]));
    Predicate<String> accepts =
        ignored -> {
          System.out.println(Handler.BUSY);
          LockSupport.parkNanos(Duration.ofMillis(random.nextInt(20)).toNanos());
          return random.nextInt(FAILS_ONE_IN) != 0;
        };
    try (var ignored =
        new Receiver(Integer.parseInt(arguments[0]), Path.of(arguments[1]), accepts)) {
      System.in.transferTo(OutputStream.nullOutputStream());
    }
  }

  /** The member {@code webhook} of a definition. */
  public static String webhook(int port) {
    return """
    "webhook":{"url":"http://127.0.0.1:%d/","secrets":["whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"]}\
    """
        .formatted(port);
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var request = exchange.getRequestHeaders().getFirst("webhook-id") + " " + body;
      append(SAW, request);
      boolean isAccepted = accepts.test(body);
      if (isAccepted) {
        append(ACKNOWLEDGED, request);
      }
      exchange.sendResponseHeaders(isAccepted ? 204 : 500, -1);
    }
  }

  private synchronized void append(String what, String request) throws IOException {
    var entry = "\n" + what + " " + request + END;
    Files.writeString(log, entry, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
