package dev.inorder.consumer.program;

import dev.inorder.consumer.http.Sealing;
import dev.inorder.consumer.http.SourceRoutes;
import dev.inorder.event.Event;
import dev.inorder.kit.http.HttpServer;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.ApiRoutes;
import dev.inorder.kit.operations.DatabaseGauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.types.FlowFiles;
import dev.inorder.types.http.FlowTypeRoutes;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** The wiring of the consumer: a lane for each source, and what they share. */
public final class ConsumerService implements AutoCloseable {
  private final Lanes lanes;
  private final HttpServer server;

  private ConsumerService(Lanes lanes, HttpServer server) {
    this.lanes = lanes;
    this.server = server;
  }

  /**
   * Starts to serve.
   *
   * @param kit told of what happens to the database and of every request
   * @throws dev.inorder.kit.database.DatabaseUnusable if a database cannot be served
   * @throws HttpServer.CannotListen if something else listens on the port
   */
  public static ConsumerService start(
      ConsumerSettings settings, InstantSource clock, KitTelemetry kit) {
    var telemetry = new ConsumerTelemetry(kit);
    var lanes =
        Lanes.open(
            settings.database(), storage -> Lane.open(storage, settings, clock, kit, telemetry));
    try {
      settings.sources().forEach(lanes::add);
      FlowFiles.register(settings.flowTypes(), lanes);
      new ConsumerGauges(kit.registry(), clock).show(lanes::totals);
      DatabaseGauges.register(kit, lanes::databases);
      var routes =
          Stream.of(
                  lanes.routes(),
                  new FlowTypeRoutes(lanes).routes(),
                  new SourceRoutes(lanes::origins, lanes::add).routes(),
                  new ApiRoutes(ConsumerService.class, Event.class, FlowTypeRoutes.class).routes(),
                  new OperationsRoutes(kit.registry(), lanes::fault).routes())
              .flatMap(List::stream)
              .map(new Sealing(settings.secrets(), clock)::protect)
              .toList();
      return new ConsumerService(lanes, HttpServer.start(settings.entrance(), routes, kit::on));
    } catch (RuntimeException e) {
      lanes.close();
      throw e;
    }
  }

  public int port() {
    return server.port();
  }

  /** All that it can be asked. */
  public List<Route> routes() {
    return server.routes();
  }

  @Override
  public void close() {
    lanes.release();
    server.close();
    lanes.close();
  }
}
