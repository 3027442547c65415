package dev.inorder.bench.harness;

import dev.inorder.launcher.stack.Demo.Step;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends advances at a fixed rate without waiting for earlier responses, so that a stalled producer
 * cannot hide the requests that were due meanwhile.
 */
public final class FixedRate implements AutoCloseable {
  private static final int CONNECTIONS = 64;

  private final FlowIds ids;
  private final BlockingQueue<Connection> idle = new ArrayBlockingQueue<>(CONNECTIONS);
  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();

  public FixedRate(URI producer, FlowIds ids) {
    this.ids = ids;
    for (int i = 0; i < CONNECTIONS; i++) {
      idle.add(new Connection(producer));
    }
  }

  /** A committed event, with the {@link System#nanoTime} at which it was due and done. */
  public record Committed(Step step, long due, long done) {}

  /** Returns once all are committed. */
  public List<Committed> run(int perSecond, int seconds) {
    // Each flow takes its next step when a second has passed, and the one before is committed.
    List<String> flows = new ArrayList<>();
    for (int i = 0; i < perSecond; i++) {
      flows.add(ids.next());
    }
    List<Future<Committed>> committed = new ArrayList<>();
    long begin = System.nanoTime();
    for (int i = 0; i < perSecond * seconds; i++) {
      int second = i / perSecond;
      if (second > 0 && second % Clients.STEPS_OF_A_FLOW == 0) {
        flows.set(i % perSecond, ids.next());
      }
      var step =
          Step.of(flows.get(i % perSecond), Clients.AMOUNT).get(second % Clients.STEPS_OF_A_FLOW);
      long due = begin + i * 1_000_000_000L / perSecond;
      sleepUntil(due);
      var before = Optional.of(i - perSecond).filter(at -> at >= 0).map(committed::get);
      committed.add(
          requests.submit(() -> {
            before.ifPresent(Clients::result);
            return commit(step, due);
          }));
    }
    return committed.stream().map(Clients::result).toList();
  }

  @Override
  public void close() {
    requests.close();
    idle.forEach(Connection::close);
  }

  private Committed commit(Step step, long due) throws InterruptedException {
    var connection = idle.take();
    try {
      connection.post(step.advancePath(), step.advance()).require(201);
      return new Committed(step, due, System.nanoTime());
    } finally {
      idle.add(connection);
    }
  }

  public static void sleep(double seconds) {
    sleepUntil(System.nanoTime() + (long) (seconds * 1e9));
  }

  public static void sleepUntil(long nanoTime) {
    for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
