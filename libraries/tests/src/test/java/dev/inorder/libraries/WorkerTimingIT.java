package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.Worker;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.postgresql.PGConnection;

/** Handlers that are slow or hang, and what a shutdown does to them. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class WorkerTimingIT extends WorkerFixture {
  private static final Logger LOGGER = Logger.getLogger(Worker.class.getName());

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();
  private final AtomicInteger calls = new AtomicInteger();

  @BeforeEach
  void captureTheLog() {
    LOGGER.setFilter(line -> lines.add(line.getMessage()));
  }

  @AfterEach
  void releaseHandlers() {
    release.complete(true);
    LOGGER.setFilter(null);
  }

  @Test
  void hangingCallStallsFewFlowsAndIsReportedUntilItEnds() throws SQLException {
    queueFlows(100);
    var worker =
        start(
            worker(
                    (connection, event) -> {
                      if (label(event).equals("F3-1")) {
                        release.join();
                      }
                      write(connection, event);
                    })
                .concurrency(8)
                .stuckAfter(Duration.ofSeconds(1)));

    Stack.eventually(() -> assertThat(effects()).hasSizeGreaterThanOrEqualTo(96));
    var where = "seq 1 of flow " + name + ":F3-";
    Stack.eventually(() -> assertThat(outage(worker)).contains("stuck", where));
    Stack.eventually(() -> assertThat(lines).filteredOn(line -> line.contains(where)).hasSize(1));

    release.complete(true);
    Stack.eventually(() -> assertThat(effects()).hasSize(100));
    Stack.eventually(() -> assertThat(worker.outage()).isEmpty());
    Stack.eventually(() -> assertThat(lines).last().asString().contains("no batch is stuck"));
    assertThat(failed).isEmpty();
  }

  @Test
  void slowEventsAreSharedByAllThreadsEvenAfterFastOnes() throws SQLException {
    queueFlows(200);
    var allWork = new CountDownLatch(4);
    var polls = new AtomicInteger();
    start(
        Worker.builder(
                work -> {
                  try (var connection = Stack.transaction()) {
                    work.run(connection);
                    connection.commit();
                  }
                  polls.incrementAndGet();
                },
                name,
                (connection, event) -> {
                  if (label(event).startsWith("S")) {
                    allWork.countDown();
                    allWork.await();
                  }
                })
            .concurrency(4));
    Stack.awaitLag(name, 0);
    int busy = polls.get();
    Stack.eventually(() -> assertThat(polls).hasValueGreaterThan(busy + 40));

    Stack.append("log." + name, List.of(name + ":S1", name + ":S2", name + ":S3", name + ":S4"));
    Stack.eventually(() -> assertThat(allWork.getCount()).isZero());
  }

  @Test
  void databaseThatDoesNotAnswerIsReported() throws Exception {
    try (var connection = Stack.transaction()) {
      var freeze = new ProcessBuilder("sh", "-c", "kill -STOP " + backend(connection));
      var resume = new ProcessBuilder("sh", "-c", "kill -CONT " + backend(connection));
      assertThat(freeze.start().waitFor()).isZero();
      Worker worker;
      try {
        worker =
            start(
                Worker.builder(work -> work.run(connection), name, this::write)
                    .stuckAfter(Duration.ofMillis(200)));
        Stack.eventually(
            () -> assertThat(outage(worker)).contains("stuck", "waiting for the database"));
        Stack.eventually(() -> assertThat(lines).anyMatch(line -> line.contains("stuck")));
      } finally {
        resume.start().waitFor();
      }
      Stack.eventually(() -> assertThat(worker.outage()).isEmpty());
      worker.close();
    }
  }

  @Test
  void stopCommitsTheSlowEventThatIsRunningAndStartsNoOther() throws Exception {
    queueFlows(40);
    var worker =
        start(
            worker((connection, event) -> {
              if (calls.incrementAndGet() == 3) {
                release.join();
              }
              Thread.sleep(150);
              write(connection, event);
            }));
    Stack.eventually(() -> assertThat(calls).hasValue(3));
    worker.stop();
    release.complete(true);
    worker.close();

    assertThat(calls).hasValue(3);
    assertThat(effects()).hasSize(3);
    assertThat(lines).isEmpty();
  }

  @Test
  void batchThatCannotFinishBeforeTheTimeoutStartsNoFurtherEventAndSaysSo() throws Exception {
    queue(Collections.nCopies(300, "A").toArray(String[]::new));
    var worker =
        start(
            worker(
                    (connection, event) -> {
                      if (batches.stream().anyMatch(size -> size >= 16)) {
                        calls.incrementAndGet();
                        release.join();
                        Thread.sleep(1000);
                      }
                    })
                .shutdownTimeout(Duration.ofSeconds(15)));
    Stack.eventually(() -> assertThat(calls).hasPositiveValue());
    worker.stop();
    release.complete(true);
    worker.close();

    assertThat(calls).hasValue(1);
    assertThat(lines).singleElement().asString().contains("shutdown rolls back", "not finish");
    assertThat(failed).isEmpty();
    Stack.awaitLag(name, 300 - batches.stream().mapToInt(size -> size).sum());
  }

  private void queueFlows(int flows) throws SQLException {
    queue(IntStream.range(0, flows).mapToObj(i -> "F" + i + "-").toArray(String[]::new));
  }

  private static String outage(Worker worker) {
    return worker.outage().map(Throwable::toString).orElse("");
  }

  private static String backend(Connection connection) throws SQLException {
    return "" + connection.unwrap(PGConnection.class).getBackendPID();
  }
}
