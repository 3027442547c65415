package dev.inorder.node;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.ConsumerService.Hosting;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer.Listening;
import dev.inorder.kit.http.server.JavalinApp;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.Memo;
import dev.inorder.kit.service.StopDeadline;
import dev.inorder.kit.service.Version;
import dev.inorder.nodeapi.NodeCall;
import dev.inorder.nodeapi.NodeHost;
import dev.inorder.nodeapi.NodeMetric;
import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.storage.service.Storage;
import io.micrometer.core.instrument.Gauge;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A running node, as the application that hosts it sees it. */
final class GuestNode implements StartedNode {
  /** The background work leaves the CPU to the application's start for at most this long. */
  private static final int POSTPONED_SECONDS = 3;

  private final CompletableFuture<Boolean> started =
      new CompletableFuture<Boolean>().completeOnTimeout(true, POSTPONED_SECONDS, TimeUnit.SECONDS);
  private final AtomicInteger unreadDatabases = new AtomicInteger();
  private final Node node;
  private final Storage storage;
  private final Listening listening;
  private final GuestMetrics metrics;
  private final Function<Part, JavalinApp> apps;

  GuestNode(NodeSettings settings, KitTelemetry kit, NodeHost host, Listening listening) {
    this.listening = listening;
    storage = settings.producer().database();
    var hosting = new Hosting(listening, host.workers());
    node =
        Loop.postponedUntil(
            started,
            () -> {
              var wired = new Node(settings, InstantSource.system(), kit, hosting);
              // The first call starts a thread, which must not inherit from one of the
              // application's.
              wired.producer.appended();
              return wired;
            });
    Gauge.builder("inorder.databases.unread", unreadDatabases::get)
        .description("Databases of the application that its embedded node does not read")
        .register(kit.registry());
    metrics = new GuestMetrics(Map.of("producer", kit, "consumer", node.consumerKit));
    var entrance = settings.console();
    apps =
        new Memo<>(part ->
            switch (part) {
              case PRODUCER -> app(node.producer.routes(), entrance, kit);
              case CONSUMER -> app(node.consumer.routes(), entrance, node.consumerKit);
              case CONSOLE -> app(node.console.routes(), entrance, kit);
            });
  }

  @Override
  public void applicationStarted() {
    started.complete(true);
  }

  /** The application's port may be public, so even the probes and the API's pages need a token. */
  private static JavalinApp app(List<Route> routes, Entrance entrance, KitTelemetry kit) {
    return new JavalinApp(
        routes.stream()
            .map(route ->
                route.role() == Role.ANYBODY
                    ? entrance
                        .guarded(
                            List.of(
                                Route.get(
                                    Role.READ, route.path(), route.parameters(), route.endpoint())))
                        .getFirst()
                    : route)
            .toList(),
        kit::on);
  }

  @Override
  public Optional<URI> url(Part part) {
    var url =
        switch (part) {
          case PRODUCER -> node.producerUrl();
          case CONSUMER -> node.consumerUrl();
          case CONSOLE -> node.consoleUrl();
        };
    return Optional.of(URI.create(url)).filter(ignored -> listening != Listening.NEVER);
  }

  @Override
  public void appended() {
    node.producer.appended();
  }

  @Override
  public String version() {
    return Version.CURRENT;
  }

  /** Its own feed counts too, because an application may have no alerts on the node's metrics. */
  @Override
  public Optional<String> fault() {
    return node.fault()
        .or(() ->
            node.consumer.failingUpstreams().entrySet().stream()
                .filter(failure -> failure.getKey().remote().isEmpty())
                .map(failure -> "cannot read its own feed: " + failure.getValue())
                .findFirst());
  }

  @Override
  public Map<String, String> failingUpstreams() {
    return node.consumer.failingUpstreams().entrySet().stream()
        .collect(toMap(failure -> failure.getKey().name(), Map.Entry::getValue));
  }

  @Override
  public Set<String> pausedSubscriptions() {
    try {
      return node.consumer.pausedSubscriptions();
    } catch (StorageUnavailable e) {
      return Set.of();
    }
  }

  @Override
  public String fingerprint() {
    return node.producer
        .database()
        .peek(PreparedNode.FINGERPRINT, row -> row.text(1))
        .orElseThrow();
  }

  @Override
  public void setUnreadDatabases(int count) {
    unreadDatabases.set(count);
  }

  @Override
  public void serve(Part part, NodeCall.Head head, NodeCall call) {
    GuestThreads.VIRTUAL.execute(() -> {
      try {
        apps.apply(part).handle(new GuestCall(head, call));
      } finally {
        call.end();
      }
    });
  }

  @Override
  public Reply request(Part part, String method, String target, String json) {
    var uri = URI.create(target);
    var call = new GuestCall.InMemory(json);
    serve(
        part,
        new NodeCall.Head(
            method,
            uri.getRawPath(),
            requireNonNullElse(uri.getRawQuery(), ""),
            Map.of("content-type", "application/json"),
            -1,
            "127.0.0.1",
            true),
        call);
    return call.awaitReply();
  }

  @Override
  public void publishMetrics(Function<NodeMetric, NodeMetric.Registration> registry) {
    metrics.publish(registry);
  }

  @Override
  public void close() {
    close(StopDeadline.DEFAULT);
  }

  /**
   * After the deadline the stop goes on in the background. It then waits for no database, so the
   * node's threads and ports do not outlive it by long.
   */
  void close(StopDeadline deadline) {
    var stopping = new CompletableFuture<Thread>();
    var end =
        CompletableFuture.runAsync(
            () -> {
              stopping.complete(Thread.currentThread());
              node.close();
            },
            GuestThreads.of(Thread.ofPlatform().name("inorder stop").daemon()));
    var missed = deadline.await(end, stopping.join());
    metrics.close();
    if (missed.isPresent()) {
      if (storage instanceof Storage.Server server) {
        GuestThreads.VIRTUAL.execute(server.pools()::disconnect);
      }
      throw missed.get();
    }
    end.join();
  }
}
