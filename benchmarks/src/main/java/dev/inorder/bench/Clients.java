package dev.inorder.bench;

import dev.inorder.launcher.Step;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Clients that advance flows from their first step to their last, each with one request under way:
 * the more there are, the more a producer has to do at a time.
 */
final class Clients {
  static final int STEPS_OF_A_FLOW = 3;
  static final int AMOUNT = 3;

  /** As many as a batch of a thousand steps has room for. */
  static final int FLOWS_IN_A_BATCH = 333;

  private static final int STORAGE_UNAVAILABLE = 503;

  private final URI producer;
  private final int connections;
  private final FlowIds ids;
  private final Function<Step, String> body;
  private final Recorder answers = new Recorder(3);

  Clients(URI producer, int connections, FlowIds ids) {
    this(producer, connections, ids, Step::advance);
  }

  /** Clients whose single advances have another request body. */
  Clients(URI producer, int connections, FlowIds ids, Function<Step, String> body) {
    this.producer = producer;
    this.connections = connections;
    this.ids = ids;
    this.body = body;
  }

  /** Advances so many flows to their end, one step a request; returns once all is committed. */
  void advance(long flows) {
    advanceWhile(times(flows));
  }

  /**
   * Does the same, and whoever is refused since too much waits comes back at once; returns how many
   * requests were.
   */
  long flood(long flows) {
    var refused = new AtomicLong();
    each(
        times(flows),
        client -> {
          for (var step : Step.of(ids.next(), AMOUNT)) {
            var answer = client.post(step.advancePath(), step.advance());
            while (answer.status() == STORAGE_UNAVAILABLE) {
              refused.incrementAndGet();
              answer = client.post(step.advancePath(), step.advance());
            }
            answer.require(201);
          }
        });
    return refused.get();
  }

  /**
   * Does the same as {@link #advance} for so long; returns how many nanoseconds each step took to
   * be answered.
   */
  Histogram advanceFor(double seconds) {
    long end = System.nanoTime() + (long) (seconds * 1e9);
    answers.reset();
    advanceWhile(() -> System.nanoTime() < end);
    return answers.getIntervalHistogram();
  }

  private void advanceWhile(BooleanSupplier isGoingOn) {
    each(
        isGoingOn,
        client -> {
          for (var step : Step.of(ids.next(), AMOUNT)) {
            long begin = System.nanoTime();
            client.post(step.advancePath(), body.apply(step)).require(201);
            answers.recordValue(System.nanoTime() - begin);
          }
        });
  }

  /** Advances so many flows to their end, {@value #FLOWS_IN_A_BATCH} in each request. */
  void advanceInBatches(long flows) {
    each(
        times(flows / FLOWS_IN_A_BATCH),
        client -> {
          var answer = client.post("/flows/advance", batch()).require(200);
          if (answer.split("\"status\":201", -1).length != FLOWS_IN_A_BATCH * STEPS_OF_A_FLOW + 1) {
            throw new IllegalStateException("a batch was not fully committed: " + answer);
          }
        });
  }

  /** How long single advances waited for their answers, since this was last asked. */
  Figures latencies() {
    return Figures.percentiles("answer", answers.getIntervalHistogram());
  }

  private String batch() {
    var batch = new StringBuilder("{\"advances\":[");
    char separator = ' ';
    for (int i = 0; i < FLOWS_IN_A_BATCH; i++) {
      for (var step : Step.of(ids.next(), AMOUNT)) {
        var advance = step.advance();
        batch.append(separator).append("{\"flow_id\":\"").append(step.flow()).append("\",");
        batch.append(advance, 1, advance.length());
        separator = ',';
      }
    }
    return batch.append("]}").toString();
  }

  private static BooleanSupplier times(long howMany) {
    var left = new AtomicLong(howMany);
    return () -> left.getAndDecrement() > 0;
  }

  private void each(BooleanSupplier isGoingOn, Consumer<Connection> work) {
    Runnable client =
        () -> {
          try (var connection = new Connection(producer)) {
            while (isGoingOn.getAsBoolean()) {
              work.accept(connection);
            }
          }
        };
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> running = new ArrayList<>();
      for (int i = 0; i < connections; i++) {
        running.add(executor.submit(client));
      }
      running.forEach(Clients::result);
    }
  }

  /**
   * What a part of the load came to, once it is done.
   *
   * @throws IllegalStateException if it failed
   */
  static <T> T result(Future<T> part) {
    try {
      return part.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the load failed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the load was interrupted", e);
    }
  }
}
