package dev.inorder.bench;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** How long each program takes from its start until it says that it is ready. */
final class Starts {
  /** Whoever asks without a rest takes the time of the program that starts. */
  private static final long LOOK_AGAIN_NANOS = 1_000_000;

  private Starts() {}

  /** The middle of so many starts, each on data of its own, in seconds. */
  static Figures measure(Path home, int times) {
    Map<Service, List<Double>> seconds = new EnumMap<>(Service.class);
    for (int i = 0; i < times; i++) {
      startAll(home, seconds);
    }
    var figures = new Figures();
    seconds.forEach((service, all) ->
        figures.put("ready_s_" + service.word(), all.stream().sorted().toList().get(times / 2)));
    return figures;
  }

  /** The relay comes last, since it is ready once both others are. */
  private static void startAll(Path home, Map<Service, List<Double>> seconds) {
    try (var stand = Stand.prepare(home, List.of())) {
      for (var service : Service.values()) {
        long begin = System.nanoTime();
        stand.start(service);
        awaitReady(stand, service);
        double took = (System.nanoTime() - begin) / 1e9;
        seconds.computeIfAbsent(service, ignored -> new ArrayList<>()).add(took);
      }
    }
  }

  private static void awaitReady(Stand stand, Service service) {
    try (var connection = new Connection(stand.url(service))) {
      while (connection.get("/health/ready").status() != 200) {
        LockSupport.parkNanos(LOOK_AGAIN_NANOS);
      }
    }
  }
}
