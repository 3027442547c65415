package dev.inorder.bench.harness;

import dev.inorder.launcher.stack.Demo.Step;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Clients that advance flows from their first step to their last, each with one request under way:
 * the more there are, the more a producer has to do at a time.
 */
public final class Clients {
  public static final int STEPS_OF_A_FLOW = 3;
  public static final int AMOUNT = 3;

  /** As many as a batch of a thousand steps has room for. */
  public static final int FLOWS_IN_A_BATCH = 333;

  private static final int STORAGE_UNAVAILABLE = 503;

  private final URI producer;
  private final int connections;
  private final FlowIds ids;
  private final Function<Step, String> body;
  private final Recorder answers = new Recorder(3);

  public Clients(URI producer, int connections, FlowIds ids) {
    this(producer, connections, ids, Step::advance);
  }

  /** Clients whose single advances have another request body. */
  public Clients(URI producer, int connections, FlowIds ids, Function<Step, String> body) {
    this.producer = producer;
    this.connections = connections;
    this.ids = ids;
    this.body = body;
  }

  /** Advances so many flows to their end, one step a request; returns once all is committed. */
  public void advance(long flows) {
    advanceWhile(times(flows));
  }

  /**
   * Does the same, and whoever is refused since too much waits comes back at once; returns how many
   * requests were.
   */
  public long flood(long flows) {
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
  public Histogram advanceFor(double seconds) {
    long end = System.nanoTime() + (long) (seconds * 1e9);
    answers.reset();
    advanceWhile(() -> System.nanoTime() < end);
    return answers.getIntervalHistogram();
  }

  public void advanceWhile(BooleanSupplier isGoingOn) {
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
  public void advanceInBatches(long flows) {
    each(
        times(flows / FLOWS_IN_A_BATCH),
        client ->
            commitBatch(
                client,
                Stream.generate(ids::next)
                    .limit(FLOWS_IN_A_BATCH)
                    .flatMap(flow -> Step.of(flow, AMOUNT).stream())
                    .toList()));
  }

  /** The number of whole flows with at least so many events. */
  public static long flows(double events) {
    return (long) Math.ceil(events / STEPS_OF_A_FLOW);
  }

  public static void commitBatch(Connection producer, List<Step> steps) {
    var batch = new StringJoiner(",", "{\"advances\":[", "]}");
    for (var step : steps) {
      batch.add("{\"flow_id\":\"" + step.flow() + "\"," + step.advance().substring(1));
    }
    commitBatch(producer, batch.toString(), steps.size());
  }

  /** Fails unless all of the body's advances are committed. */
  public static void commitBatch(Connection producer, String body, int advances) {
    var response = producer.post("/flows/advance", body).require(200);
    if (response.split("\"status\":201", -1).length != advances + 1) {
      throw new IllegalStateException("a batch was not fully committed: " + response);
    }
  }

  public static BooleanSupplier times(long howMany) {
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
  public static <T> T result(Future<T> part) {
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
