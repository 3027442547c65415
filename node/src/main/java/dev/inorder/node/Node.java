package dev.inorder.node;

import dev.inorder.console.Console;
import dev.inorder.consumer.ConsumerService;
import dev.inorder.consumer.ConsumerService.Hosting;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.http.server.HttpServer.Listening;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.nodefile.NodeVariables;
import dev.inorder.producer.ProducerService;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The wiring of a node. It leaves signals, the exit and the log's setup to its process. */
public final class Node implements AutoCloseable {
  /** The latest first. */
  private final Deque<Runnable> stops = new ArrayDeque<>();

  final ProducerService producer;
  final ConsumerService consumer;
  final KitTelemetry consumerKit;
  final HttpServer console;
  private final String producerUrl;
  private final String consumerUrl;
  private final String consoleUrl;

  /**
   * Starts to serve. If that fails, nothing stays open.
   *
   * @param kit becomes the producer's; the other ports get metrics of their own
   * @throws SettingsInvalid if a database refuses a flow type or a subscription
   * @throws dev.inorder.kit.database.DatabaseUnusable if a database cannot be served
   * @throws HttpServer.CannotListen if something else listens on a port
   */
  public static Node start(NodeSettings settings, InstantSource clock, KitTelemetry kit) {
    return new Node(settings, clock, kit, Hosting.ALONE);
  }

  Node(NodeSettings settings, InstantSource clock, KitTelemetry kit, Hosting hosting) {
    consumerKit = kit.sibling();
    try {
      producer = ProducerService.start(settings.producer(), clock, kit, hosting.listening());
      stops.push(producer::close);
      consumer =
          ConsumerService.start(settings.consumer(), clock, consumerKit, hosting, producer::fetch);
      stops.push(consumer::close);
      console = startConsole(settings.console(), kit.sibling(), hosting.listening());
      producerUrl = url(settings.producer().entrance(), producer.port());
      consumerUrl = url(settings.consumer().entrance(), consumer.port());
      consoleUrl = url(settings.console(), console.port());
    } catch (RuntimeException e) {
      close();
      throw e;
    }
    kit.announce(
        hosting.listening() == Listening.NEVER
            ? "node %s is ready, and has no port of its own".formatted(settings.name())
            : "node %s is ready: producer %s, consumer %s, console %s/console/"
                .formatted(settings.name(), producerUrl, consumerUrl, consoleUrl));
  }

  /** The console's port is ready when both services are. */
  private HttpServer startConsole(Entrance entrance, KitTelemetry kit, Listening listening) {
    var pages = Console.inProcess(producer::routes, consumer::routes);
    var operations = new OperationsRoutes(kit.registry(), this::fault);
    var server =
        HttpServer.start(
            entrance, () -> Route.join(operations.routes(), pages.routes()), kit::on, listening);
    stops.push(server::close);
    stops.push(pages::close);
    return server;
  }

  private static String url(Entrance entrance, int port) {
    return NodeVariables.url(entrance.scheme(), entrance.host(), port);
  }

  /** Why it is not ready, if it is not. */
  public Optional<String> fault() {
    return producer.fault().or(consumer::fault);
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
