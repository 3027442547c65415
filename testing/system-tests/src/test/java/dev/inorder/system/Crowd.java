package dev.inorder.system;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.wire.FaultProxy;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Any number of each program on databases that they share. In front of the producers and of the
 * consumers stands a balancer, which gives each request to the next of them. On SQLite, run one of
 * each.
 */
public final class Crowd implements AutoCloseable {
  private final Surroundings surroundings;
  private final Map<Service, List<RunningService>> running = new EnumMap<>(Service.class);
  private final AtomicInteger requests = new AtomicInteger();
  private final FaultProxy producers = new FaultProxy(() -> next(Service.PRODUCER));
  private final FaultProxy consumers = new FaultProxy(() -> next(Service.CONSUMER));

  public Crowd(Path folder, Storage producerDb, Storage consumerDb) {
    this(folder, producerDb, consumerDb, Map.of());
  }

  public Crowd(Path folder, Storage producerDb, Storage consumerDb, Map<String, String> settings) {
    this.surroundings =
        Surroundings.closed(StackTest.HOME, folder)
            .forAShortLife()
            .with(settings)
            .with(
                Map.of(
                    "PRODUCER_DB", setting(producerDb),
                    "CONSUMER_DB", setting(consumerDb),
                    "PRODUCER_LEASE_MS", "2000",
                    "RELAY_PRODUCER_URL", producers.url(),
                    "RELAY_CONSUMER_URL", consumers.url()));
    for (var service : Service.values()) {
      running.put(service, new CopyOnWriteArrayList<>());
    }
  }

  /** Starts one more, and waits until it serves. */
  public void start(Service service) {
    var port = Map.of(service.prefix() + "PORT", "0");
    var started = RunningService.start(service, surroundings.with(port), Crowd::printIfError);
    started.url();
    all(service).add(started);
  }

  /** Kills the one that has run for longest. */
  public void killOne(Service service) {
    all(service).removeFirst().kill();
  }

  /** A client of the next one. */
  public Client client(Service service) {
    return new Client(next(service));
  }

  @Override
  public void close() {
    List.of(Service.RELAY, Service.CONSUMER, Service.PRODUCER)
        .forEach(service -> all(service).forEach(RunningService::close));
    producers.close();
    consumers.close();
  }

  private static String setting(Storage storage) {
    return storage instanceof Storage.Server(var url, var pools) ? url : storage.toString();
  }

  private static void printIfError(String line) {
    if (line.contains("ERROR")) {
      System.out.println(line);
    }
  }

  private URI next(Service service) {
    var all = List.copyOf(all(service));
    if (all.isEmpty()) {
      throw new UncheckedIOException(new ConnectException("no " + service.word() + " is running"));
    }
    return all.get(Math.floorMod(requests.getAndIncrement(), all.size())).url();
  }

  private List<RunningService> all(Service service) {
    return running.getOrDefault(service, List.of());
  }
}
