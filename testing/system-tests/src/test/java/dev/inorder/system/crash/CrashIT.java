package dev.inorder.system.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.AdvanceWord;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.PatientClient;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Programs that end in the middle of load. A round has clients advance flows of its own, ends
 * programs at some moment, starts them again, and is over when every table of both databases is as
 * it must be.
 */
class CrashIT extends StackTest {
  private static final List<Service> SERVICES = List.of(Service.values());
  private static final int ROUNDS = 2;
  private static final int MANY_ROUNDS = TestSize.of(30, 4);
  private static final int FLOWS = 20;
  private static final int CLIENTS = 4;

  /** About as long as a program takes to start. */
  private static final Duration START = Duration.ofSeconds(1);

  private final PatientClient client = new PatientClient(this::producer);
  private final Random random = seeded();
  private final Map<String, String> databases = new HashMap<>();
  private int rounds;

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void whateverIsKilledEveryCommittedStepTakesEffectOnceAndInOrder(Engine engine) throws Exception {
    if (engine == Engine.POSTGRES) {
      databases.put("PRODUCER_DB", PostgresServer.newPlace());
      databases.put("CONSUMER_DB", PostgresServer.newPlace());
    }
    killInRounds(ROUNDS);
  }

  /** The same for longer; {@code -Dinorder.rounds=} says how long. */
  @Test
  @Tag("proof")
  void howeverOftenSomethingIsKilledNothingIsLostAndNothingIsDoneTwice() throws Exception {
    killInRounds(Integer.getInteger("inorder.rounds", MANY_ROUNDS));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("proof")
  void aProgramThatIsToldToStopFinishesWhatItTookAndIsMissedByNobody(Service service)
      throws Exception {
    runRounds(TestSize.of(3, 1), () -> assertThat(stack.process(service).stop()).isZero());
  }

  @Override
  public Storage storage(Service service) {
    var url = databases.get(service.prefix() + "DB");
    return url == null ? super.storage(service) : Storage.of(url);
  }

  private void start(Service service) {
    stack.start(service, service == Service.RELAY ? Map.of() : databases);
  }

  private void killInRounds(int number) throws Exception {
    runRounds(number, this::killSome);
  }

  /** Kills a program, and at times another one, too, or the same once more while it starts. */
  private void killSome() {
    List<Service> victims = new ArrayList<>(SERVICES);
    Collections.shuffle(victims, random);
    var victim = victims.getFirst();
    stack.kill(victim);
    switch (random.nextInt(4)) {
      case 0 -> stack.kill(victims.getLast());
      case 1 -> {
        start(victim);
        LockSupport.parkNanos(random.nextLong(START.toNanos()));
        stack.process(victim).kill();
      }
      default -> {
        // One is enough.
      }
    }
  }

  private static Random seeded() {
    long seed = Long.getLong("inorder.seed", System.nanoTime());
    System.out.println("CrashIT: -Dinorder.seed=" + seed);
    return new Random(seed);
  }

  private void runRounds(int number, Runnable end) throws Exception {
    List.of(Service.PRODUCER, Service.CONSUMER, Service.RELAY).forEach(this::start);
    stack.client(Service.RELAY);
    SampleFlow.registerTypes(producer(), consumer());
    for (int i = 0; i < number; i++) {
      round(end);
    }
    assertThat(client.answers())
        .isSubsetOf(
            "201 committed",
            "200 existing",
            "409 conflict",
            "412 stale",
            "503 storage_unavailable");
    assertThat(faults(client.told())).isEmpty();
  }

  private void round(Runnable end) throws Exception {
    var flows = SampleFlow.range(FLOWS * rounds, FLOWS * (rounds + 1));
    // Each flow also gets one refusal.
    long moment = client.told().size() + random.nextLong(SampleFlow.eventsOf(flows) + FLOWS);
    rounds++;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var clients =
          IntStream.range(0, CLIENTS)
              .mapToObj(first -> threads.submit(() -> advance(flows, first)))
              .toList();
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() ->
              client.told().size() >= moment || clients.stream().anyMatch(CrashIT::hasFailed));
      end.run();
      SERVICES.stream().filter(service -> !stack.process(service).isAlive()).forEach(this::start);
      for (var running : clients) {
        running.get();
      }
    }
    await().until(() -> producerTables().count("outbox WHERE accepted = 0") == 0);
    await().until(() -> consumerTables().count("effect") == events());
    countEveryTable();
    assertThat(flows).allSatisfy(flow -> flow.assertApplied(consumer()));
    flows.stream()
        .flatMap(flow -> flow.requests().stream())
        .forEach(step -> assertThat(client.ask(step)).isEqualTo(AdvanceWord.EXISTING));
  }

  private void advance(List<SampleFlow> flows, int first) {
    for (int flow = first; flow < flows.size(); flow += CLIENTS) {
      client.advance(flows.get(flow));
    }
  }

  private static boolean hasFailed(Future<?> client) {
    return client.state() == Future.State.FAILED;
  }

  private long events() {
    return SampleFlow.eventsOf(SampleFlow.range(0, FLOWS * rounds));
  }

  private void countEveryTable() {
    int flows = FLOWS * rounds;
    assertThat(producerTables().count("flow")).isEqualTo(flows);
    assertThat(producerTables().rows("SELECT flow_id, seq, state, type FROM flow ORDER BY 1"))
        .isEqualTo(
            consumerTables()
                .rows("SELECT flow_id, last_seq, state, type FROM projection ORDER BY 1"));
    assertThat(producerTables().count("outbox")).isEqualTo(events());
    assertThat(producerTables().count("quarantine")).isZero();
    assertThat(consumerTables().count("inbox WHERE state = 'applied'")).isEqualTo(events());
    assertThat(consumerTables().count("inbox")).isEqualTo(events());
    assertThat(consumerTables().count("projection")).isEqualTo(flows);
    assertThat(consumerTables().count("effect")).isEqualTo(events());
    assertThat(faults()).isEmpty();
  }
}
