package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ServerSocketFactory;

/** An endpoint on loopback that responds with the bytes that a test chooses. */
final class RawReceiver implements AutoCloseable {
  static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
  static final String ERROR = "HTTP/1.1 500 No\r\nContent-Length: 0\r\n\r\n";

  /** The lines of each request's head. */
  final List<List<String>> requests = new CopyOnWriteArrayList<>();

  final List<Socket> connections = new CopyOnWriteArrayList<>();

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final ServerSocket server;
  private final Script script;

  interface Script {
    /** Responds to a request. The first has the number 1. */
    void respond(int number, Socket socket) throws IOException, InterruptedException;
  }

  RawReceiver(ServerSocketFactory sockets, Script script) throws IOException {
    this.server = sockets.createServerSocket(0, 64, InetAddress.getLoopbackAddress());
    this.script = script;
    var _ =
        threads.submit(() -> {
          while (true) {
            var socket = server.accept();
            socket.setTcpNoDelay(true);
            connections.add(socket);
            var ignored = threads.submit(() -> serve(socket));
          }
        });
  }

  static void write(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  int port() {
    return server.getLocalPort();
  }

  private boolean serve(Socket socket) throws IOException, InterruptedException {
    try (socket) {
      var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      while (true) {
        var head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        var length = head.stream().filter(line -> line.startsWith("Content-Length: ")).findFirst();
        if (length.isEmpty()) {
          return true;
        }
        in.skip(Long.parseLong(length.get().replaceAll("\\D", "")));
        requests.add(head);
        script.respond(requests.size(), socket);
      }
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    server.close();
  }
}
