package dev.inorder.launcher.stack;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for services that are restarted on the same port. The operating system may give a port of
 * its ephemeral range to any other socket while the service is down, so these lie below that range.
 */
final class Ports {
  private static final int FIRST = 12_000;
  private static final int COUNT = 7_000;

  /** Counting keeps the stacks of one process apart; the random start, those of several. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  private Ports() {}

  /** Returns the next port that nothing is bound to. */
  static int next() {
    for (int attempt = 0; attempt < COUNT; attempt++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      try (var ignored = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return port;
      } catch (IOException e) {
        // It is taken.
      }
    }
    throw new IllegalStateException(
        "no port from %d to %d is available".formatted(FIRST, FIRST + COUNT - 1));
  }
}
