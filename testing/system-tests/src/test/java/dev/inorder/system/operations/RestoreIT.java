package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.AdvanceRequest;
import dev.inorder.system.Backups;
import dev.inorder.system.Processes;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Databases that are put back from a backup, or are gone, while clients go on. They wait until each
 * step is accepted, and what they were told so is there in the end, whichever database was lost.
 */
@Tag("proof")
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Processes({})
class RestoreIT extends StackTest {
  private static final int CLIENTS = 4;
  private static final int BEFORE = TestSize.of(60, 30);

  private final AtomicInteger flows = new AtomicInteger();
  private final List<Answered> told = new CopyOnWriteArrayList<>();
  private final Set<String> refusals = ConcurrentHashMap.newKeySet();
  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean isOver;
  private final Engine engine;
  private Backups backups;

  RestoreIT(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Storage storage(Service service) {
    return Storage.of(backups.database(service));
  }

  @BeforeEach
  void backUpUnderLoad() {
    backups = Backups.of(engine, folder);
    start(Service.PRODUCER);
    start(Service.CONSUMER);
    stack.start(Service.RELAY);
    SampleFlow.registerTypes(producer(), consumer());
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    IntStream.range(0, CLIENTS).forEach(ignored -> clients.add(threads.submit(this::advanceFlows)));
    threads.shutdown();
    awaitToldAfter(0);
    backups.take();
    awaitToldAfter(told.size());
  }

  @AfterEach
  void endLoad() {
    isOver = true;
    stack.close();
    backups.close();
  }

  @Test
  @Processes(Service.PRODUCER)
  void aProducerThatIsRestoredTakesBackWhatTheConsumerHasAndGivesNoNumberTwice() throws Exception {
    stack.kill(Service.PRODUCER);
    backups.restore(Service.PRODUCER);
    start(Service.PRODUCER);
    await().until(() -> refusals.contains("restored"));
    assertThat(resume())
        .containsPattern("Recommitted [1-9][0-9]* events from the consumer's inbox")
        .contains("The producer resumed in epoch ");
    finish();
  }

  @Test
  @Processes(Service.CONSUMER)
  void aConsumerThatIsRestoredIsSentWhatItNoLongerHas() throws Exception {
    stack.kill(Service.CONSUMER);
    backups.restore(Service.CONSUMER);
    start(Service.CONSUMER);
    finish();
  }

  @Test
  @Processes(Service.CONSUMER)
  void aConsumerThatIsEmptyIsSentEverything() throws Exception {
    stack.kill(Service.CONSUMER);
    backups.lose(Service.CONSUMER);
    start(Service.CONSUMER);
    // The definitions were lost with the database.
    await().until(() -> consumerTables().count("inbox WHERE reason = 'unknown_kind'") > 0);
    SampleFlow.registerTypes(consumer());
    finish();
  }

  private void start(Service service) {
    stack.start(service, Map.of(service.prefix() + "DB", backups.database(service)));
  }

  /** Lets the load go on for a while, and ends it; then everything must be in order. */
  private void finish() throws Exception {
    awaitToldAfter(told.size());
    isOver = true;
    for (var client : clients) {
      client.get();
    }
    await().until(() -> producerTables().count("outbox WHERE accepted = 0") == 0);
    var all = SampleFlow.range(0, flows.get());
    long steps = SampleFlow.eventsOf(all);
    await().until(() -> consumerTables().count("effect") == steps);
    assertThat(producerTables().count("outbox")).isEqualTo(steps);
    assertThat(producerTables().count("quarantine")).isZero();
    assertThat(all).allSatisfy(flow -> flow.assertApplied(consumer()));
    assertThat(faults(told)).isEmpty();
    await().until(() -> producer().get("/overview?show=to_apply").body().path("items").isEmpty());
  }

  private void awaitToldAfter(int before) {
    await()
        .until(() ->
            told.size() >= before + BEFORE
                || clients.stream().anyMatch(client -> client.state() == Future.State.FAILED));
  }

  private void advanceFlows() {
    while (!isOver) {
      for (var step : SampleFlow.numbered(flows.getAndIncrement()).requests()) {
        var committed =
            await().until(() -> ask(step), reply -> Set.of(200, 201).contains(reply.status()));
        told.add(step.confirmedBy(committed));
      }
    }
  }

  private Client.Reply ask(AdvanceRequest step) {
    var reply = producer().post(step.path() + "?wait=accepted&timeout_ms=2000", step.body());
    refusals.add(reply.body().path("code").asText());
    return reply;
  }
}
