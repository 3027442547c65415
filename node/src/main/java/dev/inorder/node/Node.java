package dev.inorder.node;

import dev.inorder.console.Console;
import dev.inorder.consumer.ConsumerService;
import dev.inorder.consumer.upstream.Upstream;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.NodeVariables;
import dev.inorder.producer.ProducerService;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The wiring of a node. It leaves signals, the exit and the log's setup to its process. */
public final class Node implements AutoCloseable {
  /** The latest first. */
  private final Deque<Runnable> stops = new ArrayDeque<>();

  private final ProducerService producer;
  private final ConsumerService consumer;
  private final String producerUrl;
  private final String consumerUrl;
  private final String consoleUrl;
  private volatile Predicate<String> workers = ignored -> false;

  /**
   * Starts to serve. If that fails, nothing stays open.
   *
   * @param kit becomes the producer's; the other ports get metrics of their own
   * @throws SettingsInvalid if a database refuses a flow type or a subscription
   * @throws dev.inorder.kit.database.DatabaseUnusable if a database cannot be served
   * @throws HttpServer.CannotListen if something else listens on a port
   */
  public static Node start(NodeSettings settings, InstantSource clock, KitTelemetry kit) {
    return new Node(settings, clock, kit);
  }

  private Node(NodeSettings settings, InstantSource clock, KitTelemetry kit) {
    try {
      producer = ProducerService.start(settings.producer(), clock, kit);
      stops.push(producer::close);
      consumer =
          ConsumerService.start(
              settings.consumer(),
              clock,
              kit.sibling(),
              producer::fetch,
              name -> workers.test(name));
      stops.push(consumer::close);
      int port = startConsole(settings.console(), kit.sibling());
      producerUrl = url(settings.producer().entrance(), producer.port());
      consumerUrl = url(settings.consumer().entrance(), consumer.port());
      consoleUrl = url(settings.console(), port);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    kit.announce(
        "node %s is ready: producer %s, consumer %s, console %s/console/"
            .formatted(settings.name(), producerUrl, consumerUrl, consoleUrl));
  }

  /** The console's port is ready when both services are. */
  private int startConsole(Entrance entrance, KitTelemetry kit) {
    var console = Console.inProcess(producer.routes(), consumer.routes());
    var operations = new OperationsRoutes(kit.registry(), this::fault);
    var server =
        HttpServer.start(entrance, Route.join(operations.routes(), console.routes()), kit::on);
    stops.push(server::close);
    stops.push(console::close);
    return server.port();
  }

  private static String url(Entrance entrance, int port) {
    return NodeVariables.url(entrance.scheme(), entrance.host(), port);
  }

  /** Why it is not ready, if it is not. */
  public Optional<String> fault() {
    return producer.fault().or(consumer::fault);
  }

  /** Why fetching fails, for each upstream where it does. The node is ready all the same. */
  Map<Upstream, String> failingUpstreams() {
    return consumer.failingUpstreams();
  }

  /** See {@link GuestNode#connect}. */
  Runnable connect(Predicate<String> workers) {
    this.workers = workers;
    // The first call starts a thread, which must not inherit from one of the application's.
    producer.appended();
    return producer::appended;
  }

  public String producerUrl() {
    return producerUrl;
  }

  public String consumerUrl() {
    return consumerUrl;
  }

  /** The console's pages are under {@code /console/}. */
  public String consoleUrl() {
    return consoleUrl;
  }

  /** Stops the console, then the consumer, which may read the producer, and then the producer. */
  @Override
  public synchronized void close() {
    if (!stops.isEmpty()) {
      try {
        stops.pop().run();
      } finally {
        close();
      }
    }
  }
}
