package dev.inorder.kit.operations;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.Version;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The paths that every program answers: live, ready, metrics for Prometheus, and the roles of a
 * token.
 */
public final class OperationsRoutes {
  /** The details may come from a database that hangs, and are then left out. */
  private static final long DETAILS_TIMEOUT_MS = 1_500;

  private static final long DETAILS_TIMEOUT_IF_NOT_READY_MS = 200;

  private final PrometheusMeterRegistry registry;
  private final Supplier<Optional<String>> notReady;
  private final Supplier<Map<String, Integer>> details;
  private final AtomicBoolean showsProcess = new AtomicBoolean();

  /**
   * Prepares the routes.
   *
   * @param notReady why the program cannot do its work now, or nothing where it can
   */
  public OperationsRoutes(PrometheusMeterRegistry registry, Supplier<Optional<String>> notReady) {
    this(registry, notReady, Map::of);
  }

  /**
   * Prepares the routes of a program that has more to say.
   *
   * @param details numbers that a person should know of, whether it is ready or not
   */
  public OperationsRoutes(
      PrometheusMeterRegistry registry,
      Supplier<Optional<String>> notReady,
      Supplier<Map<String, Integer>> details) {
    this.registry = registry;
    this.notReady = notReady;
    this.details = details;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(Role.ANYBODY, "/health/live", ignored -> Response.json(200, status("live"))),
        Route.get(Role.ANYBODY, "/health/ready", ignored -> ready()),
        Route.get(Role.METRICS, "/metrics", ignored -> metrics()),
        Route.get(Role.READ, "/access", OperationsRoutes::access));
  }

  private static Response access(Request request) {
    var body = JsonNodeFactory.instance.objectNode();
    Stream.of(Role.READ, Role.WRITE, Role.RELAY, Role.OPERATE)
        .filter(request::hasRole)
        .forEach(role -> body.withArrayProperty("roles").add(role.word()));
    return Response.json(200, body);
  }

  private Response ready() {
    var numbers =
        CompletableFuture.supplyAsync(details, Thread::startVirtualThread)
            .orTimeout(DETAILS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    var why = notReady.get();
    if (why.isPresent()) {
      numbers = numbers.orTimeout(DETAILS_TIMEOUT_IF_NOT_READY_MS, TimeUnit.MILLISECONDS);
    }
    var status = status(why.isPresent() ? "not_ready" : "ready");
    why.ifPresent(reason -> status.put("reason", reason));
    numbers.exceptionally(ignored -> Map.of()).join().forEach(status::put);
    return why.isPresent()
        ? Response.json(503, status).with("Retry-After", "1")
        : Response.json(200, status);
  }

  private Response metrics() {
    // Only now, since the beans of the JVM that these ask would make each start slower.
    if (!showsProcess.getAndSet(true)) {
      ProcessMetrics.bindTo(registry);
    }
    return Response.text(200, "text/plain; version=0.0.4; charset=utf-8", registry.scrape());
  }

  private static ObjectNode status(String word) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("status", word)
        .put("version", Version.CURRENT);
  }

  /** What the process and its JVM take. */
  static final class ProcessMetrics {
    private ProcessMetrics() {}

    static void bindTo(MeterRegistry registry) {
      Stream.of(
              new ClassLoaderMetrics(),
              new JvmGcMetrics(),
              new JvmMemoryMetrics(),
              new JvmThreadMetrics(),
              new FileDescriptorMetrics(),
              new ProcessorMetrics(),
              new UptimeMetrics())
          .forEach(metrics -> metrics.bindTo(registry));
    }
  }
}
