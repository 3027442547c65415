package dev.inorder.system.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.LedgerCheck;
import dev.inorder.check.Report;
import dev.inorder.event.Event;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.Crowd;
import dev.inorder.system.PatientClient;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.Handler;
import dev.inorder.system.handlers.Judge;
import dev.inorder.system.handlers.Receiver;
import dev.inorder.system.handlers.ReceiverLog;
import dev.inorder.system.handlers.Slot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a consumer on SQLite, webhook receivers and a Kafka broker under load. A round waits until
 * its victim has work, kills it and starts a new one; {@code -Dinorder.rounds=} sets their number.
 */
@Tag("proof")
class SubscriptionCrashIT {
  private static final int CLIENTS = 2;

  /** Leaves gaps within flows, so that {@code previous_seq} is not just {@code seq - 1}. */
  private static final List<String> SOME_KINDS =
      List.of("reserved", "released", "order.placed", "order.paid", "audit.noted");

  private final Random random = seeded();
  private final AtomicInteger flows = new AtomicInteger();
  private final PatientClient client = new PatientClient(() -> client(Service.PRODUCER));
  private final List<Future<?>> clients = new ArrayList<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private final List<String> subscriptions = new ArrayList<>();
  private final List<Slot> receivers = new ArrayList<>();
  private final KafkaBroker broker = KafkaBroker.begin();
  private final ScratchTopic topic = new ScratchTopic(broker, "events").create();
  private final Path folder;
  private final Storage producerDb;
  private final Storage consumerDb;
  private final Crowd crowd;
  private volatile boolean isOver;

  private enum Victim {
    CONSUMER,
    RECEIVER,
    BROKER
  }

  SubscriptionCrashIT(@TempDir Path folder) {
    this.folder = folder;
    this.producerDb = new Storage.LocalFile(folder.resolve("producer.db"));
    this.consumerDb = new Storage.LocalFile(folder.resolve("consumer.db"));
    this.crowd =
        new Crowd(folder, producerDb, consumerDb, Map.of("CONSUMER_KAFKA", broker.address()));
    resources.push(broker);
    resources.push(crowd);
  }

  @AfterEach
  void stop() throws Exception {
    isOver = true;
    clients.forEach(running -> running.cancel(true));
    for (var resource : resources) {
      resource.close();
    }
  }

  @Test
  void onSqliteReceiversGetEachEventAtLeastOnceInOrder() throws Exception {
    startServices();
    startReceivers();
    killUnderLoad(Integer.getInteger("inorder.rounds", 6));
    assertThat(judgeReceivers()).isEmpty();
  }

  private void startServices() {
    List.of(Service.PRODUCER, Service.CONSUMER, Service.RELAY).forEach(crowd::start);
    SampleFlow.registerTypes(client(Service.PRODUCER), client(Service.CONSUMER));
  }

  private void startReceivers() {
    subscribe("kafka", "\"kafka\":{\"topic\":\"events\",\"timeout_ms\":1000}");
    startReceiver("all", "");
    startReceiver("some", "\"kinds\":[\"%s\"],".formatted(String.join("\",\"", SOME_KINDS)));
  }

  private void startReceiver(String name, String members) {
    int port = FreePort.find();
    var slot = new Slot(random, seed -> new Handler(Receiver.class, port, log(name), seed));
    resources.push(slot);
    receivers.add(slot);
    subscribe(name, members + Receiver.webhook(port));
  }

  private void subscribe(String name, String members) {
    var reply = client(Service.CONSUMER).put("/subscriptions/" + name, "{" + members + "}");
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(201);
    subscriptions.add(name);
  }

  /** Victims are drawn without replacement, so that a short run has each kind. */
  private void killUnderLoad(int rounds) throws Exception {
    startLoad();
    long start = System.nanoTime();
    var order = new ArrayList<>(List.of(Victim.values()));
    for (int round = 0; round < rounds; round++) {
      if (round % order.size() == 0) {
        Collections.shuffle(order, random);
      }
      kill(order.get(round % order.size()));
      if (Integer.bitCount(round) == 1) {
        assertThat(LedgerCheck.of(producerDb, consumerDb, List.of()).faults()).isEmpty();
      }
    }
    var killing = Duration.ofNanos(System.nanoTime() - start);
    drain();
    System.out.printf(
        "%d kills of %s in %d s, %d events%n",
        rounds, List.of(Victim.values()), killing.toSeconds(), events(ignored -> true).size());
  }

  private void kill(Victim victim) {
    switch (victim) {
      case CONSUMER -> {
        anyOf(receivers).awaitWork();
        crowd.killOne(Service.CONSUMER);
        crowd.start(Service.CONSUMER);
      }
      case RECEIVER -> anyOf(receivers).killAtWork();
      case BROKER -> {
        awaitKafka("active");
        broker.kill();
        awaitKafka("down");
        broker.start();
      }
    }
  }

  private void awaitKafka(String state) {
    await()
        .until(
            () -> client(Service.CONSUMER).get("/subscriptions/kafka").body(),
            status -> status.path("state").asText().equals(state));
  }

  private void startLoad() {
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(threads.submit(this::advanceFlows));
    }
    threads.shutdown();
  }

  /** Paced, so that the handlers can catch up between kills. */
  private void advanceFlows() {
    while (!isOver) {
      client.advance(SampleFlow.numbered(flows.getAndIncrement()));
      LockSupport.parkNanos(Duration.ofMillis(40).toNanos());
    }
  }

  private void drain() throws Exception {
    isOver = true;
    for (var running : clients) {
      running.get();
    }
    long events = events(ignored -> true).size();
    var slowly = await().pollInterval(Duration.ofMillis(200));
    slowly.until(() -> check().counted(Report.Count.APPLIED) == events);
    for (var name : subscriptions) {
      slowly.until(
          () -> client(Service.CONSUMER).get("/subscriptions/" + name).body(),
          status -> status.path("lag").asLong(-1) == 0);
    }
    assertThat(check().faults()).isEmpty();
  }

  private List<String> judgeReceivers() throws IOException {
    var some = events(event -> SOME_KINDS.contains(event.kind().value()));
    var faults = new ArrayList<>(new Judge(some).ofReceiver(ReceiverLog.read(log("some"))));
    faults.addAll(new Judge(events(ignored -> true)).ofReceiver(ReceiverLog.read(log("all"))));
    faults.addAll(new Judge(events(ignored -> true)).ofReceiver(ReceiverLog.read(topic)));
    return faults;
  }

  private List<Event> events(Predicate<Event> wanted) {
    return SampleFlow.range(0, flows.get()).stream()
        .flatMap(flow -> flow.requests().stream())
        .map(AdvanceRequest::event)
        .filter(wanted)
        .toList();
  }

  private Report check() {
    return LedgerCheck.of(producerDb, consumerDb, client.told());
  }

  private Client client(Service service) {
    return crowd.client(service);
  }

  private Path log(String subscription) {
    return folder.resolve(subscription + ".log");
  }

  private Slot anyOf(List<Slot> slots) {
    return slots.get(random.nextInt(slots.size()));
  }

  /** Outlasts the longest backoff of a flow, which is three minutes. */
  private static ConditionFactory await() {
    return StackTest.await().atMost(Duration.ofMinutes(4));
  }

  private static Random seeded() {
    long seed = Long.getLong("inorder.seed", System.nanoTime());
    System.out.println("SubscriptionCrashIT: -Dinorder.seed=" + seed);
    return new Random(seed);
  }
}
