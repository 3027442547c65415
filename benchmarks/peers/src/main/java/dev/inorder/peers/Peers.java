package dev.inorder.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;

/** Measures how many events a second take effect, from the first call until the last effect. */
@SpringBootApplication
public class Peers {
  private static final int WARM_UP_FLOWS = 15_000;
  private static final int FLOWS = 10_000;
  private static final int MOST_MINUTES = 10;

  private final Producer producer;
  private final Consumer consumer;
  private final AtomicLong flows = new AtomicLong();

  Peers(Producer producer, Consumer consumer) {
    this.producer = producer;
    this.consumer = consumer;
  }

  public static void main(String[] arguments) throws Exception {
    try (var context = SpringApplication.run(Peers.class, arguments)) {
      var peers = context.getBean(Peers.class);
      var database = context.getBean(JdbcTemplate.class);
      peers.measure(64, WARM_UP_FLOWS);
      System.out.println("| peer | database | callers | events/s |\n| --- | --- | --- | --- |");
      for (int callers : List.of(4, 64)) {
        System.out.printf(
            "| namastack-outbox %s | PostgreSQL %s, fsync=%s, synchronous_commit=%s | %d | %,.0f |%n",
            System.getProperty("peer.version"),
            setting(database, "server_version"),
            setting(database, "fsync"),
            setting(database, "synchronous_commit"),
            callers,
            peers.measure(callers, FLOWS));
      }
    }
  }

  private static String setting(JdbcTemplate database, String name) {
    return String.valueOf(database.queryForObject("SELECT current_setting(?)", String.class, name));
  }

  /** Events a second. */
  private double measure(int callers, int count) throws ExecutionException, InterruptedException {
    long last = flows.get() + count;
    var effects = consumer.expect(3 * count);
    long begin = System.nanoTime();
    try (var threads = Executors.newFixedThreadPool(callers)) {
      List<Future<?>> calls = new ArrayList<>();
      for (int i = 0; i < callers; i++) {
        calls.add(threads.submit(() -> advanceUntil(last)));
      }
      for (var call : calls) {
        call.get();
      }
    }
    flows.set(last);
    if (!effects.await(MOST_MINUTES, TimeUnit.MINUTES)) {
      throw new IllegalStateException(effects.getCount() + " events were not applied");
    }
    double seconds = (System.nanoTime() - begin) / 1e9;
    consumer.requireOrder(last);
    return 3 * count / seconds;
  }

  private void advanceUntil(long last) {
    for (long flow = flows.incrementAndGet(); flow <= last; flow = flows.incrementAndGet()) {
      Step.of("flow-%018d".formatted(flow)).forEach(producer::advance);
    }
  }
}
