package dev.inorder.kit.http.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Route;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;

/** Runs Javalin on a bound port. Its threads are daemons if the thread that creates it is one. */
final class JettyServer {
  private static final Duration LONGEST_STOP = Duration.ofSeconds(1);
  private static final Duration IDLE_CONNECTION = Duration.ofSeconds(30);
  private static final int PLATFORM_THREADS = 16;
  private static final int HEADER_BYTES = 8 * 1024;

  private final Taken taken = new Taken();
  private final Shared shared;
  private final Server server;
  private final PortConnector connector;
  private final JavalinApp app;

  JettyServer(Entrance entrance, List<Route> routes, Shared shared, int connections) {
    this.shared = shared;
    var threads = threads();
    server =
        new Server(threads, new ScheduledExecutorScheduler("http timer", threads.isDaemon()), null);
    prepare(server, taken);
    entrance
        .limit()
        .ifPresent(limit -> server.insertHandler(new RateLimit(limit, shared.events())));
    var http = new HttpConfiguration();
    prepare(http);
    connector = new PortConnector(entrance, server, http);
    ClientConnections.prepare(connector, shared.limits().deadline(), connections);
    server.addConnector(connector);
    app =
        new JavalinApp(
            routes,
            shared,
            config -> {
              // Javalin's default server has a timer that would keep an application's JVM alive.
              config.unsafe.jettyInternal.server = server;
              config.jetty.modifyServletContextHandler(this::prepare);
            });
  }

  void start(ServerSocketChannel port) throws IOException {
    connector.open(port);
    app.start();
  }

  void close(Duration longestFinish) {
    // What is taken is finished first: the stop has no patience with any connection, and so none
    // with a body that is still coming.
    var finished = taken.shutdown();
    connector.close();
    shared.lines().close();
    finished.completeOnTimeout(null, longestFinish.toMillis(), MILLISECONDS).join();
    try {
      server.stop();
    } catch (TimeoutException e) {
      // The server has stopped all the same, and cut off the unfinished requests.
    } catch (Exception e) {
      throw new IllegalStateException("the HTTP server did not stop", e);
    }
  }

  private void prepare(ServletContextHandler context) {
    context.getServletHandler().setDecodeAmbiguousURIs(true);
    // There are no sessions, and looking for one would parse the cookies of other local programs.
    context.getSessionHandler().setUsingCookies(false);
    context.getSessionHandler().setUsingUriParameters(false);
    Filter view =
        (request, response, javalin) -> {
          var http = (HttpServletRequest) request;
          var call = new JettyCall(http, (HttpServletResponse) response);
          javalin.doFilter(new ServletView(http, new Exchange(call, shared)), response);
        };
    context.addFilter(view, "/*", EnumSet.of(DispatcherType.REQUEST));
  }

  private static QueuedThreadPool threads() {
    var threads = new QueuedThreadPool(PLATFORM_THREADS);
    threads.setName("http");
    threads.setDaemon(Thread.currentThread().isDaemon());
    threads.setVirtualThreadsExecutor(
        Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("request ", 0).factory()));
    return threads;
  }

  private static void prepare(Server server, Taken taken) {
    server.setStopTimeout(LONGEST_STOP.toMillis());
    taken.setShutdownIdleTimeout(ClientConnections.IDLE_AT_STOP.toMillis());
    server.setErrorHandler(new JettyErrors());
    server.insertHandler(taken);
  }

  private static void prepare(HttpConfiguration configuration) {
    configuration.setHttpCompliance(HttpCompliance.STRICT);
    // Ids may contain an encoded slash, backslash or percent sign. Routes match the raw path.
    configuration.setUriCompliance(
        UriCompliance.RFC3986.with(
            "ids",
            UriCompliance.Violation.AMBIGUOUS_PATH_SEPARATOR,
            UriCompliance.Violation.AMBIGUOUS_PATH_ENCODING,
            UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
    configuration.setSendServerVersion(false);
    configuration.setRequestHeaderSize(HEADER_BYTES);
    // Else each connection remembers its headers in 100 KB, of which thousands fill the heap.
    configuration.setHeaderCacheSize(0);
    configuration.setIdleTimeout(IDLE_CONNECTION.toMillis());
    configuration.addCustomizer(new HeadRules());
  }

  /** Counts what is taken. What is refused is the last of its connection, so that it ends. */
  private static final class Taken extends GracefulHandler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
      if (isShutdown()) {
        response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
      }
      return super.handle(request, response, callback);
    }
  }

  /** Listens on the entrance's port. If the entrance has a certificate, it accepts only TLS. */
  static class PortConnector extends ServerConnector {
    private final Object accepting = new Object();

    PortConnector(Entrance entrance, Server server, HttpConfiguration http) {
      super(
          server,
          entrance.tls().map(context -> tls(context, http)).orElse(null),
          new HttpConnectionFactory(http));
      setHost(entrance.host());
      setPort(entrance.port());
    }

    private static SslContextFactory.Server tls(SSLContext context, HttpConfiguration http) {
      var tls = new SslContextFactory.Server();
      tls.setSslContext(context);
      // Probes and proxies connect by IP address. There is one certificate, and clients verify it.
      var secure = new SecureRequestCustomizer();
      secure.setSniHostCheck(false);
      http.addCustomizer(secure);
      return tls;
    }

    @Override
    public void accept(int acceptor) throws IOException {
      synchronized (accepting) {
        // Jetty would call this in a busy loop until the server stops.
        if (!isOpen()) {
          throw new ClosedChannelException();
        }
        super.accept(acceptor);
      }
    }

    /**
     * Waits for an accept that is under way. The stop would otherwise interrupt it, and nothing
     * would close a socket that it had just got.
     */
    @Override
    public void close() {
      super.close();
      synchronized (accepting) {
        // Getting the lock is the wait.
      }
    }
  }
}
