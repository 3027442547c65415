package dev.inorder.system.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.MixedStack;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Services;
import dev.inorder.system.experiment.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;

/** The three programs, and a proxy between the relay and each of the two services. */
final class Wire implements Services, AutoCloseable {
  static final String CLAIMS = "/outbox/claims";
  static final String RECEIPTS = "/outbox/receipts";
  static final String BATCH = "/inbox/batch";
  static final String SINGLE = "/inbox";

  private final Surroundings surroundings;
  private final Map<String, String> databases;
  private final Stack stack;
  private final FaultProxy producerSide = new FaultProxy(() -> producer().url());
  private final FaultProxy consumerSide = new FaultProxy(() -> consumer().url());
  private final List<Step> committed = new CopyOnWriteArrayList<>();

  /** Prepares the programs, with data in a folder; nothing runs yet. */
  Wire(Path folder) {
    this(folder, Map.of(), Service.values());
  }

  /**
   * The same, with the databases that these settings name, and processes only for some services.
   */
  Wire(Path folder, Map<String, String> databases, Service... processes) {
    this.databases = databases;
    this.surroundings = Surroundings.closed(StackTest.HOME, folder).forAShortLife();
    this.stack = new MixedStack(folder, processes);
  }

  /** Starts the programs and waits until the relay carries. */
  void start() {
    stack.start(Service.PRODUCER, databases);
    stack.start(Service.CONSUMER, databases);
    stack.start(Service.RELAY, relaySettings());
    awaitReady();
  }

  /** What makes a relay go through the proxies. */
  Map<String, String> relaySettings() {
    return Map.of(
        "RELAY_PRODUCER_URL", producerSide.url(), "RELAY_CONSUMER_URL", consumerSide.url());
  }

  /** Starts one more relay; whoever asks for it closes it. */
  RunningService anotherRelay(Map<String, String> settings) {
    var in = surroundings.with(Map.of("RELAY_PORT", "0")).with(settings);
    return RunningService.start(Service.RELAY, in, ignored -> {});
  }

  @Override
  public Stack stack() {
    return stack;
  }

  @Override
  public Storage storage(Service service) {
    return Storage.of(
        databases.getOrDefault(service.prefix() + "DB", stack.database(service).toString()));
  }

  FaultProxy producerSide() {
    return producerSide;
  }

  FaultProxy consumerSide() {
    return consumerSide;
  }

  /** Commits the three steps of a flow. */
  void commit(String flow) {
    Step.of(flow, Trial.AMOUNT).forEach(this::commit);
  }

  private void commit(Step step) {
    assertThat(producer().post(step.advancePath(), step.advance()).status()).isEqualTo(201);
    committed(step);
  }

  /** Notes that a step was committed, to be counted later. */
  void committed(Step step) {
    committed.add(step);
  }

  /**
   * Commits the three steps of a flow so that one claim finds them all. From this claim on the
   * producer's side follows {@code producers}, and the consumer's {@code consumers}.
   */
  void commitForOneClaim(String flow, FaultProxy.Plan producers, FaultProxy.Plan consumers) {
    var claims = new CountDownLatch(1);
    var open = new CountDownLatch(1);
    producerSide.follow(request -> {
      if (request.path().equals(CLAIMS)) {
        claims.countDown();
        open.await();
      }
      return open.getCount() > 0 ? Optional.empty() : producers.faultOf(request);
    });
    try {
      // Ends the wait of the claim that is already there.
      commit(Step.of(flow + "-bell", Trial.AMOUNT).getFirst());
      Trial.await("a claim", () -> claims.getCount() == 0);
      consumerSide.follow(consumers);
      commit(flow);
    } finally {
      open.countDown();
    }
  }

  /** A plan by which each request for a path meets a fault. */
  static FaultProxy.Plan each(String path, Fault fault) {
    return request -> request.path().equals(path) ? Optional.of(fault) : Optional.empty();
  }

  /** Nothing but passing. */
  static FaultProxy.Plan none() {
    return ignored -> Optional.empty();
  }

  /** Waits until the relay is not ready for a reason, or ready where that is empty. */
  void awaitHealth(String reason) {
    promptly("the relay to say " + reason)
        .until(() -> health().contains(reason) == !reason.isEmpty());
  }

  void awaitReady() {
    Trial.await("the relay to be ready", () -> health().isEmpty());
  }

  /** Why the relay is not ready; empty where it is. */
  String health() {
    return relay().get("/health/ready").body().path("reason").asText();
  }

  /** How often the relay says that a side failed. */
  long failures(Service side) {
    var metric =
        "inorder_relay_failures_total\\{side=\"%s\"} ([0-9]+)"
            .formatted(side.name().toLowerCase(Locale.ROOT));
    var line = Pattern.compile(metric).matcher(relay().get("/metrics").body().asText());
    assertThat(line.find()).isTrue();
    return Long.parseLong(line.group(1));
  }

  /** Waits until a fault has met a number of requests. */
  static void awaitPlayed(FaultProxy side, Fault fault, int times) {
    promptly(times + " times " + fault.name()).until(() -> side.times(fault) >= times);
  }

  /** A fault that ends late meets the relay's next attempt too, which costs another timeout. */
  private static ConditionFactory promptly(String what) {
    return Trial.await().alias(what).pollInterval(Duration.ofMillis(10));
  }

  long inInbox(String flow) {
    return consumerTables().count("inbox WHERE flow_id = '%s'".formatted(flow));
  }

  long accepted(String flow) {
    return producerTables().count("outbox WHERE flow_id = '%s' AND accepted = 1".formatted(flow));
  }

  /** Ends all faults. */
  void calm() {
    producerSide.heal();
    consumerSide.heal();
  }

  /** Ends all faults, waits until everything is delivered and applied, and counts every table. */
  void heal() {
    calm();
    awaitWhole();
    awaitReady();
    countEveryTable();
  }

  /** Waits until all that was committed is accepted and applied. */
  void awaitWhole() {
    Trial.await(
        "all to be accepted and applied",
        () ->
            producerTables().count("outbox WHERE accepted = 0") == 0
                && consumerTables().count("effect") >= committed.size());
  }

  /** Asserts that every committed step, and nothing else, is in every table as it must be. */
  void countEveryTable() {
    int steps = committed.size();
    long flows = committed.stream().map(Step::flow).distinct().count();
    assertThat(producerTables().count("outbox WHERE accepted = 1")).isEqualTo(steps);
    assertThat(producerTables().count("outbox")).isEqualTo(steps);
    assertThat(producerTables().count("flow")).isEqualTo(flows);
    assertThat(producerTables().rows("SELECT sum(seq) FROM flow"))
        .containsExactly(String.valueOf(steps));
    assertThat(producerTables().count("quarantine")).isZero();
    assertThat(consumerTables().count("inbox WHERE state = 'applied'")).isEqualTo(steps);
    assertThat(consumerTables().count("inbox")).isEqualTo(steps);
    assertThat(consumerTables().count("effect")).isEqualTo(steps);
    assertThat(consumerTables().count("projection")).isEqualTo(flows);
    assertThat(consumerTables().rows("SELECT sum(last_seq) FROM projection"))
        .containsExactly(String.valueOf(steps));
    assertThat(faults()).isEmpty();
  }

  @Override
  public void close() {
    stack.close();
    producerSide.close();
    consumerSide.close();
  }

  private Client relay() {
    return stack.client(Service.RELAY);
  }
}
