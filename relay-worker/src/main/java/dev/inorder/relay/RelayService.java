package dev.inorder.relay;

import dev.inorder.console.Console;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.operations.ApiRoutes;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.OperationsRoutes;
import dev.inorder.kit.service.Loop;
import dev.inorder.peer.ServiceClient;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.PeerBackoffs;
import dev.inorder.relay.delivery.Relay;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import dev.inorder.relay.progress.HttpProgressFeed;
import dev.inorder.relay.progress.ProgressForwarder;
import dev.inorder.relay.transport.TransportReader;
import dev.inorder.relay.transport.http.HttpInbox;
import dev.inorder.relay.transport.http.HttpOutbox;
import dev.inorder.relay.transport.http.HttpPairing;
import dev.inorder.relay.transport.kafka.TopicInbox;
import dev.inorder.relay.transport.kafka.TopicTransport;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** The wiring of the relay. */
public final class RelayService implements AutoCloseable {
  /** What a stop leaves a delivery. With the report it is shorter than anybody waits for a stop. */
  private static final int LAST_DELIVERY_SECONDS = 4;

  /** How often a barred relay looks whether it may work again. */
  private static final Duration RECHECK = Duration.ofMillis(100);

  private final HttpPairing pairing;
  private final HttpOutbox outbox;
  private final HttpInbox inbox;
  private final HttpProgressFeed feed;
  private final Optional<TopicInbox> writer;
  private final Optional<TopicTransport> transport;
  private final Loop offers;
  private final Optional<Loop> reading;
  private final Loop deliveries;
  private final Loop progress;
  private final Console console;
  private final HttpServer server;

  private RelayService(RelaySettings settings, KitTelemetry kit) {
    var telemetry = new RelayTelemetry(kit);
    this.writer = settings.transport().map(topic -> new TopicInbox(topic, telemetry.listener()));
    var probes = probes(settings, writer);
    this.pairing = new HttpPairing(settings.producer(), settings.consumer());
    var operations =
        new OperationsRoutes(
            kit.registry(),
            () -> {
              var probed = probes.failure();
              return pairing
                  .refusal()
                  .or(telemetry::notReady)
                  .or(() -> probed)
                  .or(pairing::tokenFault);
            });
    this.console = new Console(settings.producer(), settings.consumer());
    var routes =
        Route.join(
            operations.routes(), new ApiRoutes(RelayService.class).routes(), console.routes());
    this.server = HttpServer.start(settings.entrance(), routes, kit::on);
    var refusals = telemetry.listener();
    this.offers = telemetry.loop("pairing", () -> pairing.step(refusals));
    this.outbox = new HttpOutbox(settings.producer(), pairing);
    this.inbox = new HttpInbox(settings.consumer(), pairing);
    this.feed = new HttpProgressFeed(settings.producer(), settings.consumer(), pairing);
    var random = RandomGenerator.getDefault();
    var deliverer = new BatchDeliverer(inbox, System::nanoTime);
    this.transport =
        settings.transport().map(topic -> new TopicTransport(topic, telemetry.listener()));
    this.reading = transport.map(topic -> startReading(topic, deliverer, telemetry));
    var first = writer.map(entry -> new BatchDeliverer(entry, System::nanoTime)).orElse(deliverer);
    var events = telemetry.listener();
    var relay = new Relay(outbox, first, random, events);
    telemetry.show(relay);
    var forwarder = new ProgressForwarder(feed, random, events);
    this.deliveries = telemetry.loop("relay", unlessBarred(relay::step, relay::abandon));
    this.progress = telemetry.loop("progress", unlessBarred(forwarder::step, () -> {}));
  }

  /**
   * Starts to deliver.
   *
   * @param kit told of every request
   * @throws HttpServer.CannotListen if something else listens on the port
   */
  public static RelayService start(RelaySettings settings, KitTelemetry kit) {
    return new RelayService(settings, kit);
  }

  public int port() {
    return server.port();
  }

  /** All that it can be asked. */
  public List<Route> routes() {
    return server.routes();
  }

  /** Delivers and reports what is claimed, and stops. */
  @Override
  public void close() {
    outbox.close();
    feed.close();
    transport.ifPresent(TopicTransport::stop);
    // The last decision on the pairing stands for what is still being delivered.
    pairing.close();
    offers.close();
    CompletableFuture.delayedExecutor(
            LAST_DELIVERY_SECONDS, TimeUnit.SECONDS, Thread::startVirtualThread)
        .execute(() -> {
          inbox.close();
          writer.ifPresent(TopicInbox::close);
        });
    // In this order both end in the time of the longer one.
    progress.close();
    deliveries.close();
    reading.ifPresent(Loop::close);
    transport.ifPresent(TopicTransport::close);
    writer.ifPresent(TopicInbox::close);
    console.close();
    server.close();
  }

  /** Starts the loop that takes events out of the topic and delivers them to the inbox. */
  private Loop startReading(
      TopicTransport topic, BatchDeliverer deliverer, RelayTelemetry telemetry) {
    var backoffs = new PeerBackoffs(RandomGenerator.getDefault(), telemetry.listener());
    var reader = new TransportReader(topic, deliverer, outbox, backoffs, System::nanoTime);
    // A barred relay must not keep partitions from the relays of the paired consumer.
    return telemetry.loop("road", unlessBarred(reader::step, reader::abandon));
  }

  /** A step that is replaced by another while the producer is paired with another consumer. */
  private Loop.Step unlessBarred(Loop.Step step, Runnable instead) {
    return () -> {
      if (!pairing.isBarred()) {
        return step.run();
      }
      instead.run();
      return RECHECK;
    };
  }

  private static Probes probes(RelaySettings settings, Optional<TopicInbox> writer) {
    Map<RelayEvent.Peer, Runnable> checks = new EnumMap<>(RelayEvent.Peer.class);
    checks.put(RelayEvent.Peer.PRODUCER, new ServiceClient(settings.producer())::probe);
    checks.put(RelayEvent.Peer.CONSUMER, new ServiceClient(settings.consumer())::probe);
    writer.ifPresent(topic -> checks.put(RelayEvent.Peer.BROKER, topic::probe));
    return new Probes(checks);
  }

  /**
   * Checks the relay's dependencies on request, because an idle relay would not notice an outage.
   */
  static final class Probes {
    private static final Duration TIMEOUT = Duration.ofMillis(1_500);

    private final Map<Peer, Runnable> checks;
    private final Map<Peer, CompletableFuture<Void>> running = new EnumMap<>(Peer.class);

    /** Takes one check for each dependency, which throws the cause of a failure. */
    Probes(Map<Peer, Runnable> checks) {
      this.checks = checks;
    }

    /** The first failure, within the timeout however long the checks take. */
    Optional<String> failure() {
      long end = System.nanoTime() + TIMEOUT.toNanos();
      return start().entrySet().stream()
          .flatMap(check ->
              await(check.getValue(), end)
                  .map(why -> RelayTelemetry.failure(check.getKey(), why))
                  .stream())
          .findFirst();
    }

    /** Concurrent requests share a check, so that each dependency sees one at a time. */
    private synchronized Map<Peer, CompletableFuture<Void>> start() {
      running.values().removeIf(CompletableFuture::isDone);
      checks.forEach((side, check) -> {
        running.computeIfAbsent(
            side, ignored -> CompletableFuture.runAsync(check, Thread::startVirtualThread));
      });
      return new EnumMap<>(running);
    }

    private static Optional<String> await(CompletableFuture<Void> check, long end) {
      try {
        check.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        return Optional.empty();
      } catch (ExecutionException e) {
        return Optional.of(String.valueOf(check.exceptionNow().getMessage()));
      } catch (TimeoutException e) {
        return Optional.of("no response within %d ms".formatted(TIMEOUT.toMillis()));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Optional.of("the check was interrupted");
      }
    }
  }
}
