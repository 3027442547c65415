package dev.inorder.scratch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** A port for a server that has to be told one, and keeps it when it is started again. */
public final class FreePort {
  /** Below those that systems give to who asks for any: until it starts, nobody else gets it. */
  private static final int FIRST = 20_000;

  private static final int END = 32_000;

  private FreePort() {}

  /** One at which nothing listens. */
  public static int find() {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(FIRST, END);
      if (isFree(port)) {
        return port;
      }
    }
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port)) {
      return true;
    } catch (BindException _) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
