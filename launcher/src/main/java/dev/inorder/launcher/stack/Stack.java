package dev.inorder.launcher.stack;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** The three programs together, on ports that are free, with their data in one folder. */
public class Stack implements AutoCloseable {
  private final Surroundings surroundings;
  private final BiConsumer<Service, String> log;
  private final Map<Service, Member> running = new ConcurrentHashMap<>();
  private final Map<Service, URI> urls = new ConcurrentHashMap<>();
  private final List<RunningService> others = new ArrayList<>();
  private boolean isClosed;

  /** A service that the stack has started. */
  public interface Member {
    URI url();

    boolean isAlive();

    void close();
  }

  /**
   * Prepares the stack; nothing runs yet.
   *
   * @param surroundings whose folder is where the databases are kept
   * @param log told of each line that a program writes
   */
  public Stack(Surroundings surroundings, BiConsumer<Service, String> log) {
    this.surroundings = surroundings;
    this.log = log;
  }

  /** Starts all three and waits until they serve. */
  public Stack startAll() {
    start(Service.PRODUCER);
    start(Service.CONSUMER);
    url(Service.PRODUCER);
    url(Service.CONSUMER);
    start(Service.RELAY);
    url(Service.RELAY);
    return this;
  }

  /** Starts one, on the port that it had before if it had one. */
  public void start(Service service) {
    start(service, Map.of());
  }

  /** Starts one with more settings than those of the stack. */
  public void start(Service service, Map<String, String> settings) {
    Map<String, String> environment = new HashMap<>();
    int port = Optional.ofNullable(urls.get(service)).map(URI::getPort).orElseGet(Ports::next);
    environment.put(service.prefix() + "PORT", Integer.toString(port));
    environment.putAll(
        service == Service.RELAY
            ? bothSides()
            : Map.of(service.prefix() + "DB", database(service).toString()));
    environment.putAll(settings);
    run(service, surroundings.with(environment));
  }

  /** Starts one more relay beside the others, on a port that is free. */
  public synchronized RunningService startAnotherRelay() {
    requireOpen(Service.RELAY);
    var environment = new HashMap<>(bothSides());
    environment.put("RELAY_PORT", "0");
    var relay =
        RunningService.start(
            Service.RELAY, surroundings.with(environment), line -> log.accept(Service.RELAY, line));
    others.add(relay);
    return relay;
  }

  private Map<String, String> bothSides() {
    return Map.of(
        "RELAY_PRODUCER_URL", url(Service.PRODUCER).toString(),
        "RELAY_CONSUMER_URL", url(Service.CONSUMER).toString());
  }

  private void requireOpen(Service service) {
    if (isClosed) {
      throw new IllegalStateException("cannot start the " + service.word() + " during shutdown");
    }
  }

  private synchronized void run(Service service, Surroundings in) {
    requireOpen(service);
    running.put(service, launch(service, in));
  }

  protected Member launch(Service service, Surroundings in) {
    return RunningService.start(service, in, line -> log.accept(service, line));
  }

  /** The process of a program that was started. */
  public RunningService process(Service service) {
    if (member(service) instanceof RunningService process) {
      return process;
    }
    throw new IllegalStateException(service.word() + " has no process of its own");
  }

  public void stop(Service service) {
    member(service).close();
  }

  private Member member(Service service) {
    return Optional.ofNullable(running.get(service))
        .orElseThrow(() -> new IllegalStateException(service.word() + " was never started"));
  }

  /** A client of a program, which waits until it serves. */
  public Client client(Service service) {
    return new Client(url(service));
  }

  public void kill(Service service) {
    url(service);
    process(service).kill();
  }

  /** The database file of one of the two that have one. */
  public Path database(Service service) {
    return surroundings.folder().resolve(service.word() + ".db");
  }

  /** Stops what runs; nothing is started any more. */
  @Override
  public synchronized void close() {
    isClosed = true;
    others.forEach(RunningService::close);
    // The relay first, so that it does not meet the others' end.
    for (var service : List.of(Service.RELAY, Service.CONSUMER, Service.PRODUCER)) {
      Optional.ofNullable(running.get(service)).ifPresent(Member::close);
    }
  }

  private URI url(Service service) {
    var last = Optional.ofNullable(urls.get(service));
    if (last.isPresent() && !member(service).isAlive()) {
      return last.get();
    }
    var url = member(service).url();
    urls.put(service, url);
    return url;
  }

  /**
   * Ports for services that are restarted on the same port. The operating system may give a port of
   * its ephemeral range to any other socket while the service is down, so these lie below that
   * range.
   */
  static final class Ports {
    private static final int FIRST = 12_000;
    private static final int COUNT = 7_000;

    /** Counting keeps the stacks of one process apart; the random start, those of several. */
    private static final AtomicInteger NEXT =
        new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

    private Ports() {}

    /** Returns the next port that nothing is bound to. */
    static int next() {
      for (int attempt = 0; attempt < COUNT; attempt++) {
        int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
        try (var ignored = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
          return port;
        } catch (IOException e) {
          // It is taken.
        }
      }
      throw new IllegalStateException(
          "no port from %d to %d is available".formatted(FIRST, FIRST + COUNT - 1));
    }
  }
}
