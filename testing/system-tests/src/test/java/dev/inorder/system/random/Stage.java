package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.Decisions;
import dev.inorder.system.handlers.HandledTable;
import dev.inorder.system.handlers.Handler;
import dev.inorder.system.handlers.Receiver;
import dev.inorder.system.handlers.ReceiverLog;
import dev.inorder.system.handlers.Slot;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;

/**
 * What every random test runs on: PostgreSQL, the applications and their handlers. Only the test's
 * thread draws from {@link #random}.
 */
abstract class Stage {
  static final String ALL = "all";
  static final String WEBHOOK = "webhook";
  static final String SIGNATURE = "{\"actor\":\"operator\",\"reason\":\"a test\"}";
  static final String FORCED = "{\"force\":true}";
  static final String SIGNED_AND_FORCED = signed("\"force\":true");

  static final String RETENTION = "3s";

  /** Needs the schema {@code app}. */
  static final String WORKER_SETUP =
      """
      GRANT USAGE ON SCHEMA inbox TO app;
      GRANT EXECUTE ON FUNCTION inbox.take, inbox.fail TO app;
      SET ROLE app;
      """
          + HandledTable.CREATE;

  /** Outlasts the longest backoff of a flow, which is three minutes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("inorder.timeout", 240));

  private static final int FAULTS_SHOWN = 8;

  final Random random;
  final Replays replays;
  final Catalog catalog = new Catalog();
  final PostgresServer server = PostgresServer.with("fsync=off");
  final List<Slot> workers = new CopyOnWriteArrayList<>();
  final List<Slot> receivers = new ArrayList<>();
  final Operator operator = new Operator(this);

  /** By the name of their {@link Subscriber}. */
  final Map<String, Decisions> decisions = new HashMap<>();

  /** What each subscription with a destination has sent. */
  final Map<String, Callable<List<ReceiverLog.Entry>>> logs = new ConcurrentHashMap<>();

  /** The names of the inboxes that have been restored. */
  final Set<String> restored = new HashSet<>();

  final Path folder;
  private final Path receiverLog;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>(List.of(server));
  private volatile boolean wasConsumerRestored;
  private int names;

  @FunctionalInterface
  interface Task {
    void run() throws Exception;
  }

  Stage(Path folder, long seed) {
    this.folder = folder;
    this.random = new Random(seed);
    this.replays = own(new Replays(this::inboxes, seed));
    this.receiverLog = folder.resolve("receiver.log");
  }

  abstract List<Application> applications();

  /** For any thread. */
  abstract List<Inbox> inboxes();

  /** In the order in which events reach them. */
  abstract List<Subscriber> subscribers();

  /** Each outbox and inbox that has a retention, by a name. It lists its events for a query. */
  abstract Map<String, Function<String, JsonNode>> deletingLists();

  /** The dump of each PostgreSQL database and the bytes of each SQLite file, by a name. */
  abstract Map<String, String> contents() throws IOException;

  List<Subscriber> subscribersOf(Inbox inbox) {
    return subscribers().stream().filter(each -> each.inbox().name().equals(inbox.name())).toList();
  }

  /**
   * The faults of the first subscriber that has any. The tables are read one after another while a
   * saga still runs, so each subscriber is judged only once those before it are complete.
   */
  List<String> unaccounted() throws Exception {
    for (var subscriber : subscribers()) {
      var faults = Invariant.ofEach(List.of(subscriber), Subscriber::faults);
      if (!faults.isEmpty()) {
        return faults;
      }
    }
    return List.of();
  }

  List<String> erasedPayloads() throws Exception {
    return Invariant.ofEach(inboxes(), Inbox::erasedPayloads);
  }

  /** Judges one flow, because a restore earlier in the round may have brought others back. */
  void requireErasedIfReported(Inbox inbox, FlowId flow) throws SQLException {
    assertThat(inbox.erasedPayloads())
        .as("%s", inbox)
        .noneMatch(fault -> fault.endsWith(" " + flow));
  }

  void kindWasAdded(Subscriber subscriber) throws Exception {
    if (restored.contains(subscriber.inbox().name())) {
      subscriber.decisions().addKindAfterRestore(subscriber.inbox().committed().call());
    }
  }

  /** Stops the applications for a task. */
  void atRest(Task task) throws Exception {
    applications().forEach(Application::stop);
    task.run();
    applications().forEach(Application::start);
  }

  String unique(String prefix) {
    return prefix + ++names;
  }

  /** The body of an operator action with another member. */
  static String signed(String member) {
    return "{" + member + "," + SIGNATURE.substring(1);
  }

  Path file(String name) {
    return folder.resolve(name);
  }

  /** Returns when an inbox is no longer {@linkplain Inbox#behind behind} these seqs. */
  void awaitReached(Inbox inbox, Map<FlowId, Long> seqs) {
    var left = new HashMap<>(seqs);
    Callable<List<String>> behind =
        () -> {
          var projections = inbox.behind(left);
          left.keySet().retainAll(projections.keySet());
          return left.entrySet().stream()
              .map(flow -> "%s is not reached: %s".formatted(flow, projections.get(flow.getKey())))
              .toList();
        };
    awaitNone(inbox + " applies the entries", behind, ignored -> true);
  }

  void awaitErased(Inbox inbox, FlowId flow) {
    await("%s erases %s".formatted(inbox, flow))
        .until(
            () -> inbox.projection(flow),
            projection -> projection.path("erasure").asText().equals("erased"));
  }

  /** For a process that runs in a subfolder. */
  Surroundings surroundings(String name) {
    return Surroundings.closed(StackTest.HOME, folder.resolve(name)).forAShortLife();
  }

  /** The subscriptions are joined by commas. */
  Slot startWorker(Class<?> main, Database database, String subscriptions, String mode) {
    return startWorker(seed -> Handler.java(main), database, subscriptions, mode);
  }

  Slot startWorker(
      LongFunction<List<String>> program, Database database, String subscriptions, String mode) {
    var url = database.url("app");
    workers.add(
        own(
            new Slot(
                random, seed -> new Handler(program.apply(seed), url, subscriptions, seed, mode))));
    return workers.getLast();
  }

  /** Returns the member {@code webhook} for the consumer's subscription {@link #WEBHOOK}. */
  String startReceiver(Client consumer) {
    int port = FreePort.find();
    receivers.add(
        own(new Slot(random, seed -> new Handler(Receiver.class, port, receiverLog, seed))));
    logs.put(WEBHOOK, () -> ReceiverLog.read(receiverLog));
    var timer = own(Executors.newSingleThreadScheduledExecutor());
    var _ =
        timer.scheduleWithFixedDelay(
            () -> logs.keySet().forEach(name -> resume(consumer, name)),
            0,
            500,
            TimeUnit.MILLISECONDS);
    return Receiver.webhook(port);
  }

  /** What a subscription has sent of one source. */
  List<ReceiverLog.Entry> received(String name, String source) throws Exception {
    return Objects.requireNonNull(logs.get(name)).call().stream()
        .filter(entry -> entry.body().path("source").asText().equals(source))
        .toList();
  }

  /**
   * From now on the operator resumes a subscription whenever it pauses itself, as the manual says.
   */
  void consumerWasRestored() {
    wasConsumerRestored = true;
  }

  List<String> refusals() {
    return applications().stream().flatMap(each -> each.refusals().stream()).toList();
  }

  static List<String> unready(Stream<Client> services) {
    return services
        .map(service -> service.get("/health/ready"))
        .filter(reply -> reply.status() != 200)
        .map(reply -> reply.body().toString())
        .toList();
  }

  /** The states of those subscriptions whose lag is not 0. */
  static List<String> lagging(Client consumer, List<String> subscriptions) {
    return subscriptions.stream()
        .map(name -> consumer.get("/subscriptions/" + name).body())
        .filter(status -> status.path("lag").asLong(-1) != 0)
        .map(Object::toString)
        .toList();
  }

  <T> T anyOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Returns in the middle of a burst of entries in every application. */
  void awaitTraffic() {
    var bursts = applications().stream().map(Application::burst).toList();
    bursts.forEach(await("the applications append")::until);
  }

  /** Returns when there is no fault, and fails at once on one that waiting cannot cure. */
  void awaitNone(String what, Callable<List<String>> faults, Predicate<String> mayPass) {
    var last = new AtomicReference<>(List.of("no result yet"));
    try {
      await(what)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> {
            var found = listed(faults);
            var permanent = found.stream().filter(mayPass.negate()).toList();
            last.set(permanent.isEmpty() ? found : permanent);
            return found.isEmpty() || !permanent.isEmpty();
          });
    } catch (ConditionTimeoutException e) {
      // The faults that remain say more than the timeout does.
    }
    var found = last.get();
    if (!found.isEmpty()) {
      var shown = String.join("\n  ", found.subList(0, Math.min(FAULTS_SHOWN, found.size())));
      throw new AssertionError(
          "%s fails with %d faults:\n  %s".formatted(what, found.size(), shown));
    }
  }

  /** Waits for a condition. An exception in it, such as a refused connection, means not yet. */
  ConditionFactory await(String what) {
    return Awaitility.await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(100))
        .ignoreExceptionsInstanceOf(Exception.class)
        .failFast(() -> workers.forEach(Slot::requireAlive));
  }

  /** Sends a request until the service is available, and requires success. */
  void put(Client service, String path, String body) {
    requireSuccess(await("PUT " + path).until(() -> service.put(path, body), Stage::isFinal));
  }

  void post(Client service, String path, String body) {
    requireSuccess(await("POST " + path).until(() -> service.post(path, body), Stage::isFinal));
  }

  void delete(Client service, String path, String body) {
    await("DELETE " + path)
        .until(
            () -> service.send("DELETE", path, Optional.of(body)),
            reply -> reply.status() == 200 || reply.status() == 404);
  }

  /** Runs {@code inorder} in this JVM, and returns its output if it fails. */
  static List<String> errorsOf(String... arguments) {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    return InorderCommand.execute(writer, writer, arguments) == 0
        ? List.of()
        : output.toString().lines().toList();
  }

  void close() throws Exception {
    for (var resource : resources) {
      resource.close();
    }
  }

  private void resume(Client consumer, String name) {
    var path = "/subscriptions/" + name;
    try {
      if (wasConsumerRestored
          && consumer.get(path).body().path("reason").asText().contains("was restored")) {
        consumer.post(path + "/resume", SIGNATURE);
      }
    } catch (RuntimeException e) {
      // The consumer is being restarted.
    }
  }

  private static List<String> listed(Callable<List<String>> faults) {
    try {
      return faults.call();
    } catch (Exception e) {
      return List.of(e.getCause() == null ? e.toString() : e + ": " + e.getCause());
    }
  }

  final <T extends AutoCloseable> T own(T resource) {
    resources.push(resource);
    return resource;
  }

  private static boolean isFinal(Client.Reply reply) {
    return reply.status() != 503;
  }

  private static void requireSuccess(Client.Reply reply) {
    assertThat(reply.status()).as("%s", reply.body()).isBetween(200, 299);
  }
}
