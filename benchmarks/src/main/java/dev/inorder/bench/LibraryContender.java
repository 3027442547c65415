package dev.inorder.bench;

import dev.inorder.launcher.Service;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** An application that uses the Java library, with the three services on its two databases. */
final class LibraryContender implements Contender {
  private static final String TYPE =
      """
      {"type":"step","initial":"new","states":{"new":{"on":{"reserved":"reserved"}},
        "reserved":{"on":{"confirmed":"confirmed"}},"confirmed":{"on":{"released":"released"}},
        "released":{"final":true}},
      "events":{"reserved":{"1":%s},"confirmed":{"1":%<s},"released":{"1":%<s}}}
      """
          .formatted(
              """
              {"required":["amount","order"],"properties":{"amount":{"type":"integer","minimum":1},
                "order":{"required":["total","items"],"properties":{"total":{"minimum":0},
                  "items":{"items":{"required":["sku"],"properties":{"quantity":{"minimum":1}}}}}}}}
              """);

  private final Stand stand;
  private final PeerContender application;

  LibraryContender(Path checkout, String classPath, Databases databases) {
    stand = start(checkout, databases, Service.PRODUCER, Service.CONSUMER);
    stand.start(Service.RELAY);
    try (var consumer = new Connection(stand.url(Service.CONSUMER))) {
      consumer.put("/subscriptions/peers", "{}").require(201);
    }
    application = new PeerContender(classPath, "inorder", databases);
  }

  /** Starts services in the schemas outbox and inbox, and registers the application's flow type. */
  static Stand start(Path checkout, Databases databases, Service... services) {
    var stand =
        Stand.prepare(
            checkout,
            new Databases(
                databases.producer() + "&currentSchema=outbox",
                databases.consumer() + "&currentSchema=inbox"));
    for (var service : services) {
      stand.start(service);
      try (var connection = new Connection(stand.url(service))) {
        connection.put("/flow-types/step", TYPE).require(201);
      }
    }
    return stand;
  }

  @Override
  public Databases databases() {
    return application.databases();
  }

  @Override
  public URI url() {
    return application.url();
  }

  @Override
  public void advance(int callers, long flows) {
    application.advance(callers, flows);
  }

  @Override
  public List<Long> pids() {
    var services = Arrays.stream(Service.values()).map(service -> stand.process(service).pid());
    return Stream.concat(services, application.pids().stream()).toList();
  }

  @Override
  public void close() {
    application.close();
    stand.close();
  }
}
