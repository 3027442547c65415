package dev.inorder.kit.http.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.PathSuggestions;
import dev.inorder.kit.http.Problem.ProblemCode;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.Exchange.HttpEvent;
import dev.inorder.kit.service.Mutex;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import io.javalin.http.Header;
import io.javalin.http.HttpResponseException;
import io.javalin.util.JavalinBindException;
import io.javalin.util.JavalinException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.NetworkConnector;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** Serves routes over HTTP/1.1, each request on a virtual thread of its own. */
public final class HttpServer implements AutoCloseable {
  private static final Duration LONGEST_FINISH = Duration.ofSeconds(10);
  private static final Duration LONGEST_STOP = Duration.ofSeconds(1);
  private static final Duration IDLE_CONNECTION = Duration.ofSeconds(30);
  private static final int PLATFORM_THREADS = 16;
  private static final int HEADER_BYTES = 8 * 1024;

  /** The heap is the process's, so all servers in it share these. */
  private static final BodyMemory BODIES = BodyMemory.ofHeap();

  private static final ResponseMemory RESPONSES = ResponseMemory.ofHeap();

  private final Javalin javalin;
  private final List<Route> routes;
  private final Exchange exchange;
  private final Taken taken;

  private HttpServer(Javalin javalin, List<Route> routes, Exchange exchange, Taken taken) {
    this.javalin = javalin;
    this.routes = routes;
    this.exchange = exchange;
    this.taken = taken;
  }

  /**
   * Starts to serve those who may ask.
   *
   * @param events told of every request, on the thread that handles it
   * @throws CannotListen if something else listens there
   */
  public static HttpServer start(
      Entrance entrance, List<Route> routes, Consumer<HttpEvent> events) {
    var limits = new BodyReader.Limits(BodyReader.DEADLINE, BODIES, ClientConnections.most());
    var lines = new LineStreams(LineStreams.SILENCE);
    return start(entrance, routes, new Exchange(events, limits, RESPONSES, lines));
  }

  /**
   * Starts to serve whoever reaches it.
   *
   * @param port 0 for one that is free
   * @param events told of every request, on the thread that handles it
   * @throws CannotListen if something else listens there
   */
  public static HttpServer start(
      String host, int port, List<Route> routes, Consumer<HttpEvent> events) {
    return start(Entrance.open(host, port), routes, events);
  }

  static HttpServer start(Entrance entrance, List<Route> routes, Exchange exchange) {
    var taken = new Taken();
    var guarded = entrance.guarded(routes);
    var javalin =
        Javalin.create(config -> {
          configure(config, guarded, exchange, taken);
          entrance
              .limit()
              .map(most -> new RateLimit(most, exchange.events()))
              .ifPresent(limit -> config.jetty.modifyServer(server -> server.insertHandler(limit)));
          config.jetty.addConnector((server, http) -> new PortConnector(entrance, server, http));
          config.jetty.modifyServer(server -> server.addBean(new FirstRequest(server)));
        });
    try {
      javalin.start(entrance.host(), entrance.port());
      var server = new HttpServer(javalin, guarded, exchange, taken);
      var serving = new HttpEvent.Serving(entrance.scheme(), entrance.host(), server.port());
      exchange.events().accept(serving);
      return server;
    } catch (JavalinBindException e) {
      throw new CannotListen(refusal(entrance.host() + ":" + entrance.port(), e), e);
    }
  }

  private static String refusal(String address, JavalinBindException failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return "Address already in use".equals(cause.getMessage())
        ? address + " is in use by another process"
        : "cannot listen on " + address + ": " + cause;
  }

  /**
   * The address cannot be listened on, mostly since something else does; the message is one line.
   */
  public static final class CannotListen extends RuntimeException {
    CannotListen(String message, Throwable cause) {
      super(message, cause);
    }
  }

  public int port() {
    return javalin.port();
  }

  /** All that it can be asked. */
  public List<Route> routes() {
    return routes;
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
    // What is taken is finished first: the stop has no patience with any connection, and so none
    // with a body that is still coming.
    var finished = taken.shutdown();
    for (var listener : javalin.jettyServer().server().getConnectors()) {
      ((NetworkConnector) listener).close();
    }
    exchange.close();
    finished.completeOnTimeout(null, longestFinish.toMillis(), MILLISECONDS).join();
    try {
      javalin.stop();
    } catch (JavalinException e) {
      // It has stopped all the same, and cut off whoever was not done.
      if (!(e.getCause() instanceof TimeoutException)) {
        throw e;
      }
    }
  }

  private static void configure(
      JavalinConfig config, List<Route> routes, Exchange exchange, Taken taken) {
    config.startup.showJavalinBanner = false;
    config.startup.startupWatcherEnabled = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.router.ignoreTrailingSlashes = false;
    config.http.prefer405over404 = true;
    config.http.compressionStrategy = CompressionStrategy.NONE;
    config.jetty.threadPool = threads();
    config.jetty.modifyServer(server -> prepare(server, taken));
    config.jetty.modifyServer(server -> ClientConnections.prepare(server, exchange.limits()));
    config.jetty.modifyHttpConfiguration(HttpServer::prepare);
    config.jetty.modifyServletContextHandler(
        context -> context.getServletHandler().setDecodeAmbiguousURIs(true));
    for (var route : routes) {
      for (var method : methods(route)) {
        config.routes.addHttpHandler(
            method, route.path(), context -> exchange.handle(route, context));
      }
    }
    var suggestions = new PathSuggestions(routes);
    config.routes.exception(
        HttpResponseException.class, (e, context) -> refuseUnmatched(e, context, suggestions));
  }

  /** Jetty leaves the body of an answer to HEAD out by itself. */
  private static List<HandlerType> methods(Route route) {
    var method = HandlerType.findOrCreate(route.method());
    return method.equals(HandlerType.GET) ? List.of(method, HandlerType.HEAD) : List.of(method);
  }

  private static void refuseUnmatched(
      HttpResponseException e, Context context, PathSuggestions suggestions) {
    var answer =
        e.getStatus() == ProblemCode.NOT_FOUND.status()
            ? ProblemCode.NOT_FOUND.problem(suggestions.detail(context.path())).answer()
            : JettyErrors.problem(e.getStatus(), "").answer();
    if (e.getStatus() == ProblemCode.METHOD_NOT_ALLOWED.status()) {
      // Javalin names this one detail differently for browsers and for others.
      answer = answer.with("Allow", String.join(", ", e.getDetails().values()));
    }
    Exchange.begin(answer, context);
    context.result(answer.body());
  }

  private static QueuedThreadPool threads() {
    var threads = new QueuedThreadPool(PLATFORM_THREADS);
    threads.setName("http");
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
    configuration.addCustomizer((request, ignored) -> withoutMethodOverride(request));
  }

  /** Javalin would take the header for the method of the request. */
  private static Request withoutMethodOverride(Request request) {
    if (!request.getHeaders().contains(Header.X_HTTP_METHOD_OVERRIDE)) {
      return request;
    }
    var headers =
        HttpFields.build(request.getHeaders()).remove(Header.X_HTTP_METHOD_OVERRIDE).asImmutable();
    return new Request.Wrapper(request) {
      @Override
      public HttpFields getHeaders() {
        return headers;
      }
    };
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

  /**
   * Asks a server for something before it listens to others. Javalin makes itself ready in its
   * first request, without a lock, and may fail one that comes at the same time.
   */
  static final class FirstRequest extends AbstractLifeCycle {
    private static final String NOTHING = "GET /nothing HTTP/1.1\r\nHost: localhost\r\n\r\n";

    private final Server server;

    /** One that is sent when it is started as a part of the server, behind all handlers. */
    FirstRequest(Server server) {
      this.server = server;
    }

    @Override
    protected void doStart() throws Exception {
      var connector = new LocalConnector(server);
      connector.start();
      var answer = connector.getResponse(NOTHING);
      connector.stop();
      if (!answer.startsWith("HTTP/1.1 404")) {
        throw new IllegalStateException("the server is not ready: " + answer);
      }
    }
  }

  /** Listens on the entrance's port. If the entrance has a certificate, it accepts only TLS. */
  static class PortConnector extends ServerConnector {
    private final Mutex accepting = new Mutex();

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
      try (var held = accepting.hold()) {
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
      accepting.hold().close();
    }
  }
}
