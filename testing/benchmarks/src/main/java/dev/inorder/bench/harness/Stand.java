package dev.inorder.bench.harness;

import dev.inorder.check.LedgerCheck;
import dev.inorder.check.Report;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.launcher.stack.TempFolder;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The three programs on a scratch folder, as a workload meets them. */
public final class Stand implements AutoCloseable {
  private static final long LOOK_AGAIN_NANOS = 5_000_000;
  private static final long LONGEST_SILENCE_NANOS = 60_000_000_000L;
  private static final int LINES_KEPT = 20;
  private static final String APPLIED = "SELECT max(position) FROM effect";

  private final TempFolder folder;
  private final Stack stack;
  private final Queue<String> log = new ConcurrentLinkedQueue<>();
  private Optional<PostgresServer> postgres = Optional.empty();
  private Function<Service, String> databases;
  private boolean isClosed;

  private Stand(TempFolder folder, Surroundings surroundings) {
    this.folder = folder;
    this.stack = new Stack(surroundings, (ignored, line) -> keep(line));
    this.databases = service -> stack.database(service).toString();
  }

  /**
   * Prepares a scratch folder; nothing runs yet. Whatever is started ends with this process at the
   * latest, however that ends.
   *
   * @param options of the JVMs, beside those that the programs are always run with
   */
  public static Stand prepare(Path home, List<String> options) {
    try {
      var folder = TempFolder.make("bench", System.err);
      var told = Surroundings.closed(home, folder.path());
      var stand =
          new Stand(folder, new Surroundings(home, folder.path(), told.environment(), options));
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(stand::close));
      return stand;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prepares services that use existing PostgreSQL databases; nothing runs yet. */
  public static Stand prepare(Path home, Databases databases) {
    var stand = prepare(home, List.of());
    stand.databases = databases::url;
    return stand;
  }

  /** Prepares a folder and starts all three. */
  public static Stand start(Path home, List<String> options) {
    var stand = prepare(home, options);
    try {
      stand.stack.startAll();
      return stand;
    } catch (RuntimeException e) {
      stand.close();
      throw e;
    }
  }

  public Path folder() {
    return folder.path();
  }

  public URI url(Service service) {
    return stack.client(service).url();
  }

  /** Sends one request on a connection of its own. */
  public Connection.Reply send(Service service, String method, String path, String json) {
    try (var connection = new Connection(url(service))) {
      return connection.send(method, path, json);
    }
  }

  /** Clients of the producer, whose flows have ordered ids. */
  public Clients clients(int connections, String prefix) {
    return new Clients(url(Service.PRODUCER), connections, FlowIds.ordered(prefix));
  }

  public RunningService process(Service service) {
    return stack.process(service);
  }

  public void stop(Service service) {
    url(service);
    process(service).stop();
  }

  public void start(Service service) {
    start(service, Map.of());
  }

  /** Restarts the services on empty databases of a scratch PostgreSQL server. */
  public void switchToPostgres() {
    List.of(Service.RELAY, Service.CONSUMER, Service.PRODUCER).forEach(this::stop);
    var server = PostgresServer.with();
    postgres = Optional.of(server);
    databases = service -> server.url() + "&currentSchema=" + service.word();
    List.of(Service.PRODUCER, Service.CONSUMER, Service.RELAY).forEach(this::start);
  }

  public String database(Service service) {
    return databases.apply(service);
  }

  public void start(Service service, Map<String, String> settings) {
    var all = new HashMap<>(settings);
    all.put("PRODUCER_DB", database(Service.PRODUCER));
    all.put("CONSUMER_DB", database(Service.CONSUMER));
    stack.start(service, all);
    url(service);
  }

  /**
   * Adds so many copies of what {@link Copies#flows} named, while the programs are stopped.
   *
   * @param settings that the programs are started with again
   */
  public void multiply(int copies, Map<String, String> settings) {
    List.of(Service.RELAY, Service.CONSUMER, Service.PRODUCER).forEach(this::stop);
    Copies.add(stack.database(Service.PRODUCER), stack.database(Service.CONSUMER), copies);
    List.of(Service.PRODUCER, Service.CONSUMER, Service.RELAY)
        .forEach(service -> start(service, settings));
  }

  /** Effects are read from the consumer's file, because asking it would slow it down. */
  public Session consumerFile() {
    return Session.readOnly(stack.database(Service.CONSUMER));
  }

  /** How many steps the consumer has ever applied. */
  public long applied() {
    try (var file = consumerFile()) {
      return file.number(APPLIED);
    }
  }

  /**
   * Returns once the consumer has ever applied so many steps.
   *
   * @throws IllegalStateException if nothing more is applied for a minute
   */
  public void awaitApplied(long steps) {
    try (var file = consumerFile()) {
      await(() -> file.number(APPLIED), steps, LOOK_AGAIN_NANOS);
    }
  }

  /** Polls a count until it reaches a target; fails if it does not change for a minute. */
  public void await(LongSupplier count, long target, long intervalNanos) {
    await(count, target, intervalNanos, this::log);
  }

  public static void await(
      LongSupplier count, long target, long intervalNanos, Supplier<String> context) {
    long last = -1;
    long lastChange = System.nanoTime();
    for (long now = count.getAsLong(); now < target; now = count.getAsLong()) {
      if (now != last) {
        last = now;
        lastChange = System.nanoTime();
      } else if (System.nanoTime() - lastChange > LONGEST_SILENCE_NANOS) {
        throw new IllegalStateException(
            "stalled at %d of %d events; %s".formatted(now, target, context.get()));
      }
      LockSupport.parkNanos(intervalNanos);
    }
  }

  public Usage usage(Service service) {
    return Usage.of(process(service).pid());
  }

  public List<Long> pids() {
    return Stream.of(Service.values()).map(service -> process(service).pid()).toList();
  }

  /** Stops all three and checks the ledgers; returns the disk use, which is known for SQLite. */
  public Figures finish() {
    stack.close();
    long bytes = size(Service.PRODUCER) + size(Service.CONSUMER);
    double perEvent = bytes / (double) requireOrder();
    return postgres.isPresent()
        ? new Figures()
        : new Figures().put("disk_bytes_per_event", perEvent);
  }

  /**
   * Passes if the ledgers are in order, and says how many steps are applied; to be asked when all
   * is settled.
   *
   * @throws IllegalStateException if anything was lost, done twice or out of order
   */
  private long requireOrder() {
    var report =
        LedgerCheck.of(
            Storage.of(database(Service.PRODUCER)),
            Storage.of(database(Service.CONSUMER)),
            List.of());
    if (!report.isInOrder()) {
      throw new IllegalStateException(String.join("\n", report.lines()));
    }
    return report.counted(Report.Count.APPLIED);
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    stack.close();
    postgres.ifPresent(PostgresServer::close);
    folder.close();
  }

  private long size(Service service) {
    return stack.database(service).toFile().length();
  }

  /** Not under the lock of {@link #close}, which waits for the last line of each program. */
  public void keep(String line) {
    log.add(line);
    if (log.size() > LINES_KEPT) {
      log.remove();
    }
  }

  public String log() {
    return "last log lines of the services:\n" + String.join("\n", log);
  }
}
