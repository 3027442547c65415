package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

/** A subscription to all events, and its webhook receiver, which only counts them. */
final class Sink implements AutoCloseable {
  private static final long POLL_NANOS = 100_000_000;

  private final Stand stand;
  private final ServerSocket server;
  private final AtomicLong received = new AtomicLong();

  Sink(Stand stand) {
    this.stand = stand;
    try {
      server = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(this::accept);
    var definition =
        "{\"webhook\":{\"url\":\"http://127.0.0.1:%d/\",\"secrets\":[\"whsec_%s\"]}}"
            .formatted(server.getLocalPort(), "A".repeat(32));
    stand.send(Service.CONSUMER, "PUT", "/subscriptions/sink", definition).require(201);
  }

  /** Returns once it has received so many events in all. */
  void await(long events) {
    stand.await(received::get, events, POLL_NANOS);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() {
    try {
      while (true) {
        var socket = server.accept();
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The server was closed.
    }
  }

  private void serve(Socket socket) {
    try (var connection = new Connection(socket)) {
      connection.serve(ignored -> {
        received.incrementAndGet();
        return 200;
      });
    } catch (IOException e) {
      // The consumer has closed the connection.
    }
  }
}
