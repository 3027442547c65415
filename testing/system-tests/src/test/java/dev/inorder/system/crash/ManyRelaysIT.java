package dev.inorder.system.crash;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several relays share one outbox. */
@Tag("proof")
class ManyRelaysIT extends StackTest {
  private static final int CLIENTS = 32;
  private static final int EVENTS = Integer.getInteger("inorder.events", TestSize.of(6_000, 1_500));
  private static final Map<String, String> SHORT_LEASE = Map.of("PRODUCER_LEASE_MS", "2000");

  /** Where what a storm leaves behind can be looked at. */
  private static final Path STORM = HOME.resolve("testing/system-tests/target/storm");

  private final List<RunningService> relays = new ArrayList<>();

  @Test
  void aRelayThatStoodStillIsToldThatItsLeaseIsOverAndDoesNoHarm() throws Exception {
    startServices();
    var stopped = startRelay();
    signal("STOP", stack.process(Service.CONSUMER));
    Step.of("A", AMOUNT).forEach(this::advance);
    await().until(() -> explain("A").path("attempts").asInt() >= 1);
    signal("STOP", stopped);
    signal("CONT", stack.process(Service.CONSUMER));
    IntStream.range(0, 5).forEach(ignored -> startRelay());
    for (int i = 0; i < 20; i++) {
      Step.of("B" + i + "-", AMOUNT).forEach(this::advance);
    }
    // The flow of the one that stands still waits for its lease, and no other flow waits for it.
    await().until(() -> producerTables().count("flow WHERE applied = 3") == 21);
    signal("CONT", stopped);

    // On a busy machine, other leases run out too.
    awaitPositive(producer(), "inorder_stale_leases_total");
    awaitPositive(new Client(stopped.url()), "stale_lease\"}");
    assertThat(consumerTables().count("effect")).isEqualTo(3L * 21);
    assertThat(faults()).isEmpty();
  }

  /**
   * Three relays carry {@code -Dinorder.events=} events while programs are killed; the databases
   * stay in {@code target/storm}.
   */
  @Test
  void whateverIsKilledThreeRelaysBringEveryStepOnceAndInOrder() throws Exception {
    stack = new Stack(Surroundings.closed(HOME, emptied(STORM)), (ignored, line) -> log.add(line));
    startServices();
    IntStream.range(0, 3).forEach(ignored -> startRelay());
    SampleFlow.registerTypes(producer(), consumer());
    int scripts = SampleFlow.Script.values().length;
    int flows =
        scripts
            * Math.toIntExact(
                Math.ceilDiv(EVENTS, SampleFlow.eventsOf(SampleFlow.range(0, scripts))));
    long events = SampleFlow.eventsOf(SampleFlow.range(0, flows));
    var next = new AtomicInteger();
    int kills = 0;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(ignored -> threads.submit(() -> advanceFlows(next, flows)))
              .toList();
      var random = new Random(Long.getLong("inorder.seed", 1));
      while (!clients.stream().allMatch(Future::isDone)) {
        LockSupport.parkNanos(random.nextLong(Duration.ofSeconds(2).toNanos()));
        killSomething(random);
        kills++;
      }
      for (var client : clients) {
        client.get();
      }
    }
    System.out.println("ManyRelaysIT: " + events + " events, " + kills + " kills");
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> producerTables().count("flow WHERE applied = seq") == flows);
    await().until(() -> producerTables().count("outbox WHERE accepted = 0") == 0);
    assertThat(consumerTables().count("effect")).isEqualTo(events);
    assertThat(producerTables().count("stall")).isZero();
    assertThat(faults()).isEmpty();
  }

  private void startServices() {
    stack.start(Service.PRODUCER, SHORT_LEASE);
    stack.start(Service.CONSUMER);
    producer();
    consumer();
  }

  private RunningService startRelay() {
    var relay = stack.startAnotherRelay();
    relay.url();
    relays.add(relay);
    return relay;
  }

  /** A relay three times out of five, which is what there is most of. */
  private void killSomething(Random random) {
    int victim = random.nextInt(5);
    if (victim < relays.size()) {
      relays.remove(victim).kill();
      startRelay();
    } else {
      var service = victim == relays.size() ? Service.PRODUCER : Service.CONSUMER;
      stack.kill(service);
      stack.start(service, SHORT_LEASE);
      stack.client(service);
    }
  }

  private void advanceFlows(AtomicInteger next, int flows) {
    for (int flow = next.getAndIncrement(); flow < flows; flow = next.getAndIncrement()) {
      SampleFlow.numbered(flow).requests().forEach(this::commit);
    }
  }

  /** Asks until the step is committed; no answer and a refusal for now are tried again. */
  private void commit(AdvanceRequest step) {
    while (true) {
      try {
        int status = producer().post(step.path(), step.body()).status();
        if (status == 200 || status == 201) {
          return;
        }
        assertThat(status).isEqualTo(503);
      } catch (UncheckedIOException | IllegalStateException e) {
        // It is being started again.
      }
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private JsonNode explain(String flow) {
    return producer().get("/flows/" + flow + "/explain").body();
  }

  private static void awaitPositive(Client program, String counter) {
    await().untilAsserted(() -> assertThat(metrics(program)).containsPattern(counter + " [1-9]"));
  }

  private static String metrics(Client program) {
    return program.get("/metrics").body().asText();
  }

  private static void signal(String signal, RunningService to) throws Exception {
    var kill = new ProcessBuilder("kill", "-" + signal, Long.toString(to.pid())).start();
    assertThat(kill.waitFor()).isZero();
  }

  private static Path emptied(Path folder) throws IOException {
    Files.createDirectories(folder);
    try (var files = Files.list(folder)) {
      for (var file : files.toList()) {
        Files.delete(file);
      }
    }
    return folder.toRealPath();
  }
}
