package dev.inorder.system.api;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.ConsumerService;
import dev.inorder.consumer.ConsumerSettings;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Service;
import dev.inorder.producer.ProducerService;
import dev.inorder.producer.ProducerSettings;
import dev.inorder.relay.RelayService;
import dev.inorder.relay.RelaySettings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A program that runs on a free port. */
public record Served(int port, List<Route> routes, Runnable stop) implements AutoCloseable {
  /** May do everything where it is known. */
  static final String TOKEN = "all-".repeat(5);

  /** May only read there. */
  static final String READER = "read".repeat(5);

  /** Both tokens, as all programs are told them. */
  static final Map<String, String> KNOWN =
      Stream.of("PRODUCER_TOKENS", "CONSUMER_TOKENS", "RELAY_TOKENS")
          .collect(
              toMap(
                  identity(),
                  ignored ->
                      "write:%1$s,relay:%1$s,operate:%1$s,feed:payments:%1$s,read:%2$s"
                          .formatted(TOKEN, READER)));

  /** One that takes no more while so many events wait. */
  public static Served producer(Path database, int most) {
    return producer(database, most, Map.of());
  }

  public static Served producer(Path database, int most, Map<String, String> more) {
    var settings =
        with(
            more,
            Map.of(
                "PRODUCER_PORT", "0",
                "PRODUCER_DB", database.toString(),
                "PRODUCER_BACKLOG_LIMIT", Integer.toString(most)));
    return start(Service.PRODUCER, settings);
  }

  /** One that applies on request, and takes no more while so many events wait for that. */
  public static Served consumer(Path database, int most) {
    return consumer(database, most, Map.of());
  }

  public static Served consumer(Path database, int most, Map<String, String> more) {
    var settings =
        with(
            more,
            Map.of(
                "CONSUMER_PORT",
                "0",
                "CONSUMER_DB",
                database.toString(),
                "CONSUMER_APPLY",
                "manual",
                "CONSUMER_INBOX_LIMIT",
                Integer.toString(most)));
    return start(Service.CONSUMER, settings);
  }

  public static Served relay(int producer, int consumer) {
    return relay(producer, consumer, Map.of());
  }

  static Served relay(int producer, int consumer, Map<String, String> more) {
    var settings =
        with(
            more,
            Map.of(
                "RELAY_PORT", "0",
                "RELAY_PRODUCER_URL", "http://127.0.0.1:" + producer,
                "RELAY_CONSUMER_URL", "http://127.0.0.1:" + consumer));
    return start(Service.RELAY, settings);
  }

  public static Served start(Service which, Settings settings) {
    return switch (which) {
      case PRODUCER -> {
        var service =
            ProducerService.start(ProducerSettings.from(settings), InstantSource.system(), kit());
        yield new Served(service.port(), service.routes(), service::close);
      }
      case CONSUMER -> {
        var service =
            ConsumerService.start(ConsumerSettings.from(settings), InstantSource.system(), kit());
        yield new Served(service.port(), service.routes(), service::close);
      }
      case RELAY -> {
        var service = RelayService.start(RelaySettings.from(settings), kit());
        yield new Served(service.port(), service.routes(), service::close);
      }
    };
  }

  private static Settings with(Map<String, String> more, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.putAll(more);
    return new Settings(all);
  }

  private static KitTelemetry kit() {
    return new KitTelemetry(() -> {}, Optional.empty());
  }

  @Override
  public void close() {
    stop.run();
  }
}
