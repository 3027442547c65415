package dev.inorder.system.crash;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.LedgerCheck;
import dev.inorder.check.Report;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.Crowd;
import dev.inorder.system.PatientClient;
import dev.inorder.system.SampleFlow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Two of each program on one server of PostgreSQL's. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ManyOfEachIT {
  private static final int CLIENTS = 6;
  private static final int FLOWS = TestSize.of(60, 24);

  private final PostgresServer server = PostgresServer.with("fsync=off");
  private final Storage.Server producerDb = new Storage.Server(server.place());
  private final Storage.Server consumerDb = new Storage.Server(server.place());
  private final AtomicInteger flows = new AtomicInteger();
  private final Crowd crowd;
  private final PatientClient client;

  ManyOfEachIT(@TempDir Path folder) {
    this.crowd = new Crowd(folder, producerDb, consumerDb);
    this.client = new PatientClient(() -> crowd.client(Service.PRODUCER));
  }

  @BeforeEach
  void startTwoOfEach() {
    for (var service : Service.values()) {
      crowd.start(service);
      crowd.start(service);
    }
    SampleFlow.registerTypes(crowd.client(Service.PRODUCER), crowd.client(Service.CONSUMER));
  }

  @AfterEach
  void stop() {
    crowd.close();
    server.close();
  }

  @Test
  void withOneOfEachKilledTheOthersGoOnAndNothingIsLost() throws Exception {
    advanceFlows(() -> List.of(Service.values()).forEach(crowd::killOne));
    requireOrder();
    advanceFlows(() -> {});
    requireOrder();
  }

  @Test
  void whateverIsKilledAndStartedAgainEveryStepTakesEffectOnceAndInOrder() throws Exception {
    var random = new Random(Long.getLong("inorder.seed", 1));
    for (var service : Service.values()) {
      advanceFlows(() -> {
        crowd.killOne(service);
        if (random.nextBoolean()) {
          crowd.killOne(service);
          crowd.start(service);
        }
        crowd.start(service);
      });
    }
    requireOrder();
  }

  @Test
  void aServerThatDiesUnderLoadLosesNothingThatWasAnswered() throws Exception {
    for (int i = 0; i < TestSize.of(3, 2); i++) {
      advanceFlows(() -> {
        server.crash();
        server.start();
      });
    }
    requireOrder();
  }

  /** Has clients advance new flows, and does something in the midst of that. */
  private void advanceFlows(Runnable midst) throws Exception {
    int first = flows.getAndAdd(FLOWS);
    int half = client.told().size() + 2 * FLOWS;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var next = new AtomicInteger(first);
      var clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(ignored -> threads.submit(() -> advance(next, first + FLOWS)))
              .toList();
      await().pollInterval(Duration.ofMillis(10)).until(() -> client.told().size() >= half);
      midst.run();
      for (var one : clients) {
        one.get();
      }
    }
  }

  private void advance(AtomicInteger next, int end) {
    for (int flow = next.getAndIncrement(); flow < end; flow = next.getAndIncrement()) {
      client.advance(SampleFlow.numbered(flow));
    }
  }

  private void requireOrder() {
    var all = SampleFlow.range(0, flows.get());
    await().until(() -> check().counted(Report.Count.APPLIED) == SampleFlow.eventsOf(all));
    assertThat(all).allSatisfy(flow -> flow.assertApplied(crowd.client(Service.CONSUMER)));
    assertThat(check().faults()).isEmpty();
  }

  private Report check() {
    return LedgerCheck.of(producerDb, consumerDb, client.told());
  }
}
