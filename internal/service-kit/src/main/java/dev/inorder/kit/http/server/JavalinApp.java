package dev.inorder.kit.http.server;

import static java.util.Objects.requireNonNull;

import dev.inorder.kit.http.PathSuggestions;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.MethodNotAllowedResponse;
import io.javalin.router.Endpoint;
import io.javalin.router.EndpointMetadata;
import io.javalin.router.EndpointNotFound;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * The Javalin application of a list of routes. It runs on a {@link JettyServer}, or is given the
 * requests that another application's server has received.
 */
public final class JavalinApp {
  private final Javalin javalin;
  private final Shared shared;

  private record Served(Route route) implements EndpointMetadata {}

  /** Creates the application for routes that already check their tokens. */
  public JavalinApp(List<Route> routes, Consumer<HttpEvent> events) {
    this(routes, Shared.standard(events), ignored -> {});
  }

  JavalinApp(List<Route> routes, Shared shared, Consumer<JavalinConfig> server) {
    this.shared = shared;
    javalin =
        Javalin.create(config -> {
          configure(config);
          addRoutes(config.routes, routes);
          mapErrors(config.routes, routes);
          server.accept(config);
        });
    // Javalin initialises itself in its first request without a lock, and may fail a second one
    // that arrives at the same time.
    handle(new WarmUpCall());
  }

  /** Responds to a request, which takes as long as its long poll or its stream. */
  public void handle(HttpCall call) {
    try {
      javalin
          .javalinServlet()
          .service(new ServletView(new Exchange(call, shared)), ServletView.NO_RESPONSE);
    } catch (ServletException | IOException e) {
      throw new IllegalStateException("Javalin failed to serve " + call.path(), e);
    }
  }

  void start() {
    javalin.start();
  }

  private static void configure(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.startupWatcherEnabled = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.router.ignoreTrailingSlashes = false;
    config.router.handlerWrapper(JavalinApp::withEveryFailureMapped);
    config.http.prefer405over404 = true;
    config.http.compressionStrategy = CompressionStrategy.NONE;
  }

  private static void addRoutes(RoutesConfig config, List<Route> routes) {
    config.beforeMatched(
        context -> exchange(context).admit(route(context), context.pathParamMap()));
    for (var route : routes) {
      for (var method : methods(route)) {
        config.addEndpoint(
            Endpoint.create(method, route.path())
                .addMetadata(new Served(route))
                .handler(context -> exchange(context).run()));
      }
    }
    config.after(context -> exchange(context).send());
  }

  private static void mapErrors(RoutesConfig config, List<Route> routes) {
    config.exception(
        EndpointNotFound.class,
        (e, context) -> exchange(context).refuse(notFound(routes, context)));
    config.exception(
        MethodNotAllowedResponse.class, (e, context) -> exchange(context).refuse(notAllowed(e)));
    config.exception(
        ExecutionException.class, (e, context) -> fail(requireNonNull(e.getCause()), context));
    config.exception(Exception.class, JavalinApp::fail);
  }

  /** Javalin would respond to these itself, without a problem document. */
  private static Handler withEveryFailureMapped(Endpoint endpoint) {
    return context -> {
      try {
        endpoint.handler.handle(context);
      } catch (Error | CompletionException e) {
        throw new ExecutionException(e);
      }
    };
  }

  private static void fail(Throwable failure, Context context) {
    // This status remains if the after hook itself has failed, and must not be 200 then.
    context.status(ProblemCode.INTERNAL.status());
    exchange(context).fail(failure);
  }

  private static Response notFound(List<Route> routes, Context context) {
    var detail = new PathSuggestions(routes).detail(exchange(context).call().path());
    return ProblemCode.NOT_FOUND.problem(detail).answer();
  }

  private static Response notAllowed(MethodNotAllowedResponse e) {
    // The name of the only detail depends on the Accept header.
    return ProblemCode.METHOD_NOT_ALLOWED
        .problem("this path does not support the method; see the Allow header")
        .answer()
        .with("Allow", String.join(", ", e.getDetails().values()));
  }

  /** Without its own handler, HEAD would get 200 from Javalin, whatever the token and the ID. */
  private static List<HandlerType> methods(Route route) {
    var method = HandlerType.findOrCreate(route.method());
    return method.equals(HandlerType.GET) ? List.of(method, HandlerType.HEAD) : List.of(method);
  }

  private static Route route(Context context) {
    var endpoint = requireNonNull(context.endpoints().matchedHttpEndpoint());
    return requireNonNull(endpoint.metadata(Served.class)).route();
  }

  private static Exchange exchange(Context context) {
    return requireNonNull(context.attribute(ServletView.EXCHANGE));
  }
}
