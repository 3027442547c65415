package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Signals;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.postgres.Cluster;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A producer and a consumer with the default heap and, on PostgreSQL, a server of their own. */
final class Pipe implements AutoCloseable {
  static final List<Service> SIDES = List.of(Service.PRODUCER, Service.CONSUMER);

  private static final long POLL_NANOS = 200_000_000;

  private static final String POSTGRES_TABLES =
      "SELECT relname, sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables GROUP BY 1 ORDER BY 2 DESC";

  private static final String SQLITE_FILE =
      "SELECT 'file', page_count * page_size FROM pragma_page_count, pragma_page_size";

  private static final Pattern DELETED = Pattern.compile("\"deleted_events\":(\\d+)");

  final Stand stand;

  private final Transport transport;
  private final Optional<Cluster> cluster;
  private final Thread resumeOnExit = Thread.ofPlatform().unstarted(this::resume);
  private List<Long> suspended = List.of();

  enum Transport {
    RELAY,
    READER;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Pipe(Setup setup, Transport transport) {
    this.transport = transport;
    this.cluster = setup.isPostgres() ? Optional.of(new Cluster()) : Optional.empty();
    this.stand =
        cluster
            .map(server -> new Databases(server.create("producer"), server.create("consumer")))
            .map(databases -> Stand.prepare(setup.checkout(), databases))
            .orElseGet(() -> Stand.prepare(setup.checkout(), List.of()));
    Runtime.getRuntime().addShutdownHook(resumeOnExit);
  }

  /** Starts the services with a retention such as {@code 10s} or {@code off}. */
  void start(String retention) {
    SIDES.forEach(side -> start(side, retention));
    if (transport == Transport.RELAY) {
      stand.start(Service.RELAY);
    }
  }

  void start(Service side, String retention) {
    var settings = new HashMap<>(Map.of(side.prefix() + "RETENTION", retention));
    if (transport == Transport.READER) {
      settings.putAll(
          side == Service.PRODUCER
              ? Map.of("PRODUCER_NAME", "orders", "PRODUCER_RELAY", "off")
              : Map.of("CONSUMER_NAME", "billing", "CONSUMER_UPSTREAMS", upstreams()));
    }
    stand.start(side, settings);
  }

  void stop() {
    if (transport == Transport.RELAY) {
      stand.stop(Service.RELAY);
    }
    SIDES.reversed().forEach(stand::stop);
  }

  /** A reader gets the definition with the events. */
  void define(String type, String definition) {
    for (var side : transport == Transport.RELAY ? SIDES : List.of(Service.PRODUCER)) {
      stand.send(side, "PUT", "/flow-types/" + type, definition).require(201);
    }
  }

  Session session(Service side) {
    var database = stand.database(side);
    var file = isReader(side) ? database + ".orders" : database;
    return new Session(
        cluster.isPresent()
            ? database + "&reWriteBatchedInserts=true"
            : "jdbc:sqlite:" + file + "?synchronous=OFF&cache_size=-200000");
  }

  /**
   * How many events a service has ever deleted. With this period, the request examines no event.
   */
  long deleted(Service side) {
    var source = isReader(side) ? "&source=orders" : "";
    var report = stand.send(side, "GET", "/retention?retention=3650d" + source, "").require(200);
    return Long.parseLong(DELETED.matcher(report).results().findFirst().orElseThrow().group(1));
  }

  void awaitDeleted(Service side, long events) {
    stand.await(() -> deleted(side), events, POLL_NANOS);
  }

  /**
   * The bytes of each table with its indexes, largest first, or of the SQLite file with its free
   * pages. Neither includes the write-ahead log.
   */
  Map<String, Long> sizes(Service side) {
    try (var session = session(side)) {
      return session.numbers(cluster.isPresent() ? POSTGRES_TABLES : SQLITE_FILE);
    }
  }

  long bytes(Service side) {
    return sizes(side).values().stream().mapToLong(bytes -> bytes).sum();
  }

  /** Also suspends the server, so that its autovacuum costs only this pipe. */
  synchronized void suspend() {
    suspended = stand.pids();
    Signals.suspend(suspended);
    cluster.ifPresent(server -> server.signal("STOP"));
  }

  synchronized void resume() {
    if (!suspended.isEmpty()) {
      cluster.ifPresent(server -> server.signal("CONT"));
      Signals.resume(suspended);
      suspended = List.of();
    }
  }

  @Override
  public void close() {
    resume();
    Runtime.getRuntime().removeShutdownHook(resumeOnExit);
    stand.close();
    cluster.ifPresent(Cluster::close);
  }

  /** A reader keeps its upstream's events in a database of their own. */
  private boolean isReader(Service side) {
    return side == Service.CONSUMER && transport == Transport.READER;
  }

  private String upstreams() {
    var text = "orders: { url: \"%s\", from: beginning }".formatted(stand.url(Service.PRODUCER));
    try {
      return Files.writeString(stand.folder().resolve("upstreams.yaml"), text).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
