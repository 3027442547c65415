package dev.inorder.kit.http.server;

import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.Memo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves routes with Javalin over HTTP/1.1, each request on a virtual thread of its own. */
public final class HttpServer implements AutoCloseable {
  private static final Duration LONGEST_FINISH = Duration.ofSeconds(10);

  /** With the usual 50, a client that connects in a burst would retry only after a second. */
  private static final int ACCEPT_QUEUE = 1_000;

  private final Entrance entrance;
  private final Supplier<List<Route>> routes;
  private final Shared shared;
  private final IntSupplier connectionLimit;
  private final Object lock = new Object();
  private @Nullable ServerSocketChannel channel;
  private @Nullable Selector firstClient;
  private @Nullable JettyServer jetty;
  private int port;

  /** Whether and when a service runs a server of its own. */
  public enum Listening {
    AT_ONCE,
    /** The port is bound at once, but Javalin and Jetty are loaded only when a client connects. */
    ON_DEMAND,
    /** There is no port. An application may serve the routes with a {@link JavalinApp}. */
    NEVER
  }

  HttpServer(
      Entrance entrance, Supplier<List<Route>> routes, Shared shared, IntSupplier connectionLimit) {
    this.entrance = entrance;
    this.routes = Memo.lazy(() -> entrance.guarded(routes.get()));
    this.shared = shared;
    this.connectionLimit = connectionLimit;
  }

  /**
   * Starts to serve, with the entrance's access control.
   *
   * @param routes called once, when they are first needed
   * @param events told of every request, on the thread that handles it
   * @throws CannotListen if something else listens there
   */
  public static HttpServer start(
      Entrance entrance,
      Supplier<List<Route>> routes,
      Consumer<HttpEvent> events,
      Listening listening) {
    // A method reference would load Jetty's classes.
    IntSupplier limit = () -> ClientConnections.most();
    return new HttpServer(entrance, routes, Shared.standard(events), limit).listen(listening);
  }

  /** Starts to serve at once. */
  public static HttpServer start(
      Entrance entrance, List<Route> routes, Consumer<HttpEvent> events) {
    return start(entrance, () -> routes, events, Listening.AT_ONCE);
  }

  /** Starts to serve at once, without access control. The port 0 stands for a free one. */
  public static HttpServer start(
      String host, int port, List<Route> routes, Consumer<HttpEvent> events) {
    return start(Entrance.open(host, port), routes, events);
  }

  HttpServer listen(Listening listening) {
    if (listening == Listening.NEVER) {
      return this;
    }
    try {
      synchronized (lock) {
        var bound = ServerSocketChannel.open();
        channel = bound;
        bound.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        bound.bind(new InetSocketAddress(entrance.host(), entrance.port()), ACCEPT_QUEUE);
        port = bound.socket().getLocalPort();
        if (listening == Listening.AT_ONCE) {
          startJetty(bound);
        } else {
          var selector = Selector.open();
          firstClient = selector;
          bound.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
          Thread.ofPlatform().name("http " + port).start(() -> awaitClient(bound, selector));
        }
      }
    } catch (IOException | UnresolvedAddressException e) {
      close();
      var address = entrance.host() + ":" + entrance.port();
      throw new CannotListen(
          "Address already in use".equals(e.getMessage())
              ? address + " is in use by another process"
              : "cannot listen on " + address + ": " + e,
          e);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    shared.events().accept(new HttpEvent.Serving(entrance.scheme(), entrance.host(), port));
    return this;
  }

  private void awaitClient(ServerSocketChannel bound, Selector selector) {
    try {
      selector.select();
      synchronized (lock) {
        selector.close();
        bound.configureBlocking(true);
        startJetty(bound);
      }
    } catch (ClosedSelectorException | ClosedChannelException e) {
      // The server was closed before its first client came.
    } catch (IOException | RuntimeException e) {
      shared.events().accept(new HttpEvent.Failed("serving", "port " + port, e));
      close();
    }
  }

  private void startJetty(ServerSocketChannel bound) throws IOException {
    jetty = new JettyServer(entrance, routes.get(), shared, connectionLimit.getAsInt());
    jetty.start(bound);
  }

  /**
   * The address cannot be listened on, mostly since something else does; the message is one line.
   */
  public static final class CannotListen extends RuntimeException {
    CannotListen(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** The port, or 0 if there is none. */
  public int port() {
    return port;
  }

  /** The routes, with their check of tokens. */
  public List<Route> routes() {
    return routes.get();
  }

  /**
   * Refuses what is new with 503, finishes what it has taken within 10 s, and stops. Whoever has no
   * answer by then is cut off.
   */
  @Override
  public void close() {
    close(LONGEST_FINISH);
  }

  void close(Duration longestFinish) {
    synchronized (lock) {
      try (var bound = channel;
          var selector = firstClient) {
        if (jetty != null) {
          jetty.close(longestFinish);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
