package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.launcher.stack.TempFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * The three programs on databases of their own, and eyes on both. The consumer applies on request
 * only, until it is told otherwise, so that what is accepted and not yet applied can be looked at.
 */
public final class Trial implements Services, AutoCloseable {
  /** The amount of every step. */
  public static final int AMOUNT = 3;

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

  private final TempFolder folder;
  private final Stack stack;
  private final List<String> log = Collections.synchronizedList(new ArrayList<>());
  private final Map<Service, String> postgresUrls;
  private boolean isClosed;

  private Trial(Path home, TempFolder folder, Map<Service, String> postgresUrls) {
    this.postgresUrls = postgresUrls;
    this.folder = folder;
    var surroundings =
        Surroundings.closed(home, folder.path())
            .with(Map.of("CONSUMER_APPLY", "manual"))
            .forAShortLife();
    this.stack = new Stack(surroundings, (service, line) -> log.add(service.word() + " | " + line));
  }

  /** Prepares a scratch folder; {@link #start} will run the given services on PostgreSQL. */
  public static Trial prepare(Path home, PrintStream out, Map<Service, String> postgresUrls)
      throws IOException {
    return new Trial(home, TempFolder.make("trial", out), postgresUrls);
  }

  /** Where the databases are, and whatever else a scenario keeps in files. */
  public Path folder() {
    return folder.path();
  }

  @Override
  public Stack stack() {
    return stack;
  }

  @Override
  public Tables tables(Service service) {
    var url = postgresUrls.get(service);
    return url == null ? Services.super.tables(service) : new Tables(url);
  }

  /** Starts a service on this trial's database, with additional settings. */
  void start(Service service, Map<String, String> settings) {
    var all = new HashMap<>(settings);
    if (postgresUrls.containsKey(service)) {
      all.put(service.prefix() + "DB", postgresUrls.get(service));
    }
    stack.start(service, all);
  }

  /** What the programs have written so far, line by line. */
  public List<String> log() {
    return List.copyOf(log);
  }

  /** What is on both disks. */
  public Disk disk() {
    return Disk.read(producerTables(), consumerTables());
  }

  /** Asks the producer for a step and returns the status and the word of its answer. */
  public String advance(Step step) {
    return producer().post(step.advancePath(), step.advance()).summary();
  }

  /** Posts a step's event to the inbox and returns the status and the word of the answer. */
  public String receive(Step step) {
    return consumer().post("/inbox", step.event()).summary();
  }

  /** Starts producer and consumer and waits until they serve. */
  public void startServices() {
    start(Service.PRODUCER, Map.of());
    start(Service.CONSUMER, Map.of());
    producer();
    consumer();
  }

  /** Starts the consumer once more, so that it applies by itself. */
  public void restartApplying() {
    stack.process(Service.CONSUMER).stop();
    start(Service.CONSUMER, Map.of("CONSUMER_APPLY", "auto"));
    consumer();
  }

  /** Waits until the producer knows of {@code events} events that they are accepted. */
  public void awaitAccepted(int events) {
    await(
        events + " accepted", () -> producerTables().count("outbox WHERE accepted = 1") == events);
  }

  /** Waits until nothing is left to deliver and {@code effects} effects are done. */
  public void awaitEffects(int effects) {
    await(
        effects + " effects",
        () ->
            producerTables().count("outbox WHERE accepted = 0") == 0
                && consumerTables().count("effect") == effects);
  }

  /** Waits for what a running program is to bring about; while it is down, it is not there. */
  public static void await(String what, Callable<Boolean> condition) {
    await().alias(what).until(condition);
  }

  /** A poll often opens a database connection, so a long wait polls less and less often. */
  public static ConditionFactory await() {
    return Awaitility.await()
        .atMost(LONGEST_WAIT)
        .pollDelay(Duration.ofMillis(10))
        .pollInterval((polls, previous) -> Duration.ofMillis(Math.min(10L * polls, 250)))
        .ignoreExceptionsInstanceOf(Exception.class);
  }

  /** Asks something whose answer may be cut off by the end of who is asked. */
  static void withoutAnswer(Runnable request) {
    try {
      request.run();
    } catch (UncheckedIOException e) {
      // What became of it is what the databases say.
    }
  }

  /** Stops what runs and deletes what it wrote; nothing is started any more. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    stack.close();
    folder.close();
  }
}
