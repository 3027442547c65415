package dev.inorder.system.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.Fault;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.disk.Call.Acknowledged;
import dev.inorder.system.disk.Call.Synced;
import dev.inorder.system.disk.Replay.PowerLoss;
import dev.inorder.system.experiment.OutsideRule;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whenever the power goes, what clients were told is on the disk. All that the packaged producer
 * writes and syncs under load is recorded, and replayed into the images that a disk may have if the
 * power goes at any moment of it.
 */
@Tag("proof")
@ExtendWith(NeedsStrace.class)
class PowerLossIT {
  private static final int BURSTS = TestSize.of(3, 2);
  private static final int CLIENTS = 4;
  private static final int FLOWS = 3;
  private static final int STEPS = 3;
  private static final int AMOUNT = 3;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  /** SQLite then syncs its log before a checkpoint only, and no longer for each commit. */
  private static final OutsideRule SYNCHRONOUS_IS_NORMAL =
      new OutsideRule(
          """
          RULE synchronous is NORMAL
          CLASS dev.inorder.storage.sqlite.Connections$Setting
          METHOD <init>
          AT ENTRY
          IF $1.equals("synchronous")
          DO $2 = "NORMAL"; $3 = "1"
          ENDRULE
          """);

  @TempDir Path folder;

  @Test
  void noPowerLossTakesAnAcknowledgedCommit() throws Exception {
    assertThat(losePower(Map.of()))
        .anyMatch(loss -> loss.acknowledged() == BURSTS * CLIENTS * FLOWS * STEPS)
        .anyMatch(loss -> 0 < loss.acknowledged() && loss.acknowledged() < CLIENTS * FLOWS * STEPS)
        .allSatisfy(loss -> assertThat(loss.faults()).isEmpty());
  }

  /** What a killed producer wrote and did not sync is answered as existing by the next one. */
  @Test
  void whatAKilledProducerLeftIsSyncedBeforeTheNextOneServes() throws Exception {
    try (var killed = new RecordedProducer(folder, Map.of())) {
      advanceFlows(killed.client(), "A");
      killed.kill();
    }
    try (var next = new RecordedProducer(folder, Map.of())) {
      next.client();
      assertThat(next.kill()).contains(new Synced(RecordedProducer.DATABASE + "-wal"));
    }
  }

  /** The control: where something can be lost, it is found to be. */
  @Test
  void withoutASyncForEachCommitAPowerLossTakesAcknowledgedOnes() throws Exception {
    assertThat(losePower(SYNCHRONOUS_IS_NORMAL.settings(folder)))
        .anyMatch(loss -> loss.hasFault(Fault.Kind.ANSWERED_AND_LOST));
  }

  private List<PowerLoss> losePower(Map<String, String> settings) throws Exception {
    var calls = record(settings);
    long seed = Long.getLong("inorder.seed", System.nanoTime());
    var losses = Replay.of(calls, folder, new Random(seed));
    System.out.printf(
        "PowerLossIT: -Dinorder.seed=%d: %d acknowledged, %d syncs, %d images, %d at fault%n",
        seed,
        calls.stream().filter(Acknowledged.class::isInstance).count(),
        calls.stream().filter(Synced.class::isInstance).count(),
        losses.size(),
        losses.stream().filter(loss -> !loss.faults().isEmpty()).count());
    return losses;
  }

  private List<Call> record(Map<String, String> settings) throws Exception {
    try (var producer = new RecordedProducer(folder, settings)) {
      var client = producer.client();
      for (int burst = 0; burst < BURSTS; burst++) {
        var before = Files.getLastModifiedTime(producer.database());
        advance(client, "B" + burst);
        // A checkpoint has written to the database; the next burst begins the log anew.
        Awaitility.await()
            .atMost(LONGEST_WAIT)
            .until(() -> !Files.getLastModifiedTime(producer.database()).equals(before));
      }
      var calls = producer.finish();
      assertThat(calls.stream().filter(Acknowledged.class::isInstance))
          .hasSize(BURSTS * CLIENTS * FLOWS * STEPS);
      return calls;
    }
  }

  /** Has several clients ask at once, so that they share commits. */
  private static void advance(Client producer, String burst) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(client -> threads.submit(() -> advanceFlows(producer, burst + client)))
              .toList();
      for (var client : clients) {
        client.get();
      }
    }
  }

  private static boolean advanceFlows(Client producer, String prefix) {
    for (int flow = 0; flow < FLOWS; flow++) {
      for (var step : Step.of(prefix + flow + "-", AMOUNT)) {
        var reply = producer.post(step.advancePath(), step.advance());
        assertThat(reply.status()).as(step.eventId()).isEqualTo(201);
      }
    }
    return true;
  }
}
