package dev.inorder.launcher.stack;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.FlowShape;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Shows a first-time user what Inorder is for, on the real programs and a scratch folder. */
public final class Demo implements AutoCloseable {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(20);
  private static final int AMOUNT = 3;
  private static final int MOST_LINES = 20;

  private final TempFolder folder;
  private final Stack stack;
  private final PrintStream out;
  private final Queue<String> lastLines = new ConcurrentLinkedQueue<>();
  private volatile boolean isClosed;

  Demo(Path home, PrintStream out) throws IOException {
    this.folder = TempFolder.make("demo", out);
    this.stack = new Stack(Surroundings.closed(home, folder.path()).forAShortLife(), this::keep);
    this.out = out;
  }

  /**
   * Runs all of it; true only if every flow ended as it must.
   *
   * @throws IllegalStateException if it comes to a halt, though nobody closed it
   * @throws UncheckedIOException likewise, where a program does not answer
   */
  public boolean run() {
    try {
      out.println("Starting the producer, consumer and relay as separate processes ...");
      stack.startAll();
      threeStepsByHttp();
      deliveredOutOfOrder();
      consumerKilledInTheMiddle();
      return verdict();
    } catch (IllegalStateException | UncheckedIOException e) {
      if (isClosed) {
        return false;
      }
      title("Last log lines of the services:");
      lastLines.forEach(out::println);
      throw e;
    }
  }

  /** Stops the programs and deletes what they wrote. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    stack.close();
    folder.close();
  }

  private void keep(Service service, String line) {
    lastLines.add("  %-8s | %s".formatted(service.word(), line));
    if (lastLines.size() > MOST_LINES) {
      lastLines.remove();
    }
  }

  private void threeStepsByHttp() {
    title("1. Three events of flow A, posted to the producer only");
    // The first request of this process itself is not to be measured.
    lastApplied("A");
    for (var step : Step.of("A", AMOUNT)) {
      advance(step);
      long start = System.nanoTime();
      await("applied", () -> lastApplied(step.flow()) == step.seq());
      long took = Duration.ofNanos(System.nanoTime() - start).toMillis();
      out.println(
          "  %s was applied at the consumer %d ms after the response".formatted(step.kind(), took));
    }
    await("accepted", () -> ledgers("A").isWhole());
    show("A");
  }

  private void deliveredOutOfOrder() {
    title("2. Flow B arrives in the order 3, 1, 2");
    stack.process(Service.RELAY).stop();
    out.println("  The relay is stopped, but the producer still commits:");
    Step.of("B", AMOUNT).forEach(this::advance);
    out.println("  Posting the events directly to the consumer's inbox, out of order:");
    var steps = Step.of("B", AMOUNT);
    for (var step : List.of(steps.get(2), steps.get(0), steps.get(1))) {
      var reply = consumer().post("/inbox", step.event());
      out.println("  seq %d (%s): %s".formatted(step.seq(), step.kind(), reply.summary()));
      await("applied", () -> isSettled("B"));
      show("B");
    }
    out.println(
        "  Restarting the relay. It delivers all three again, and the inbox deduplicates them:");
    stack.start(Service.RELAY);
    await("accepted", () -> ledgers("B").isWhole());
    show("B");
  }

  private void consumerKilledInTheMiddle() {
    title("3. The consumer is killed (SIGKILL) in the middle of flow C");
    var steps = Step.of("C", AMOUNT);
    advance(steps.get(0));
    await("applied", () -> ledgers("C").applied() == 1);
    stack.kill(Service.CONSUMER);
    out.println("  The consumer is down, but the producer still commits:");
    advance(steps.get(1));
    advance(steps.get(2));
    out.println(Ledgers.read("C", producer(), Optional.empty()).table());
    out.println("  Restarting the consumer:");
    stack.start(Service.CONSUMER);
    await("applied", () -> ledgers("C").isWhole());
    show("C");
  }

  private long lastApplied(String flow) {
    return consumer().get("/projection/" + flow).body().path("last_seq").asLong();
  }

  private boolean verdict() {
    boolean isRight = List.of("A", "B", "C").stream().allMatch(flow -> ledgers(flow).isWhole());
    title(
        isRight
            ? "Every event of every flow was applied exactly once and in order."
            : "FAILED: a flow did not reach its expected state; see the tables above.");
    return isRight;
  }

  private void advance(Step step) {
    var reply = producer().post(step.advancePath(), step.advance());
    out.println(
        "  POST %s  %s  ->  %s".formatted(step.advancePath(), step.kind(), reply.summary()));
  }

  private void show(String flow) {
    out.println(ledgers(flow).table());
  }

  /** Whether nothing more is to be expected of a flow without anything else arriving. */
  private boolean isSettled(String flow) {
    return ledgers(flow).consumed().filter(there -> !there.progress().equals("ready")).isPresent();
  }

  private Ledgers ledgers(String flow) {
    return Ledgers.read(flow, producer(), Optional.of(consumer()));
  }

  private Client producer() {
    return stack.client(Service.PRODUCER);
  }

  private Client consumer() {
    return stack.client(Service.CONSUMER);
  }

  private static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException(
            "the event was not " + what + " within " + LONGEST_WAIT.toSeconds() + " s");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  private void title(String text) {
    out.println();
    out.println(text);
  }

  /**
   * One flow in all three ledgers, as the two services show it.
   *
   * @param consumed what the consumer shows; nothing while it is down
   */
  record Ledgers(String flow, long committed, long accepted, Optional<Consumed> consumed) {
    private static final String FORMAT = "    %-5s %-10s %-9s %-8s %-10s %-5s %-15s %s";
    private static final String HEAD =
        FORMAT.formatted(
            "flow", "committed", "accepted", "applied", "state", "held", "progress", "effects");

    /**
     * A flow at the consumer.
     *
     * @param effects the kinds of its effects, in the order in which they were done
     */
    record Consumed(long applied, String state, long held, String progress, String effects) {}

    static Ledgers read(String flow, Client producer, Optional<Client> consumer) {
      var ledgers = producer.get("/flows/" + flow).body().path("ledgers");
      return new Ledgers(
          flow,
          ledgers.path("committed").asLong(),
          ledgers.path("accepted").asLong(),
          consumer.map(client -> consumed(flow, client)));
    }

    /** The ledgers as a small table. */
    String table() {
      var row =
          consumed
              .map(there ->
                  FORMAT.formatted(
                      flow,
                      committed,
                      accepted,
                      there.applied,
                      there.state,
                      there.held,
                      there.progress,
                      there.effects))
              .orElseGet(
                  () -> FORMAT.formatted(flow, committed, accepted, "(down)", "", "", "", ""));
      return HEAD + System.lineSeparator() + row.stripTrailing();
    }

    long applied() {
      return consumed.map(Consumed::applied).orElse(0L);
    }

    /** Whether all three steps are in all three ledgers, and took effect in their order. */
    boolean isWhole() {
      var whole = new Consumed(3, "released", 0, "idle", "reserved confirmed released");
      return committed == 3 && accepted == 3 && consumed.equals(Optional.of(whole));
    }

    private static Consumed consumed(String flow, Client client) {
      var projection = client.get("/projection/" + flow).body();
      var kinds = new StringJoiner(" ");
      client
          .get("/effects?flow_id=" + flow)
          .body()
          .path("items")
          .forEach(effect -> kinds.add(effect.path("kind").asText()));
      return new Consumed(
          projection.path("last_seq").asLong(),
          projection.path("state").asText("-"),
          projection.path("held").asLong(),
          progress(projection),
          kinds.toString());
    }

    private static String progress(JsonNode projection) {
      var word = projection.path("progress").asText("-");
      var waitingFor = projection.path("waiting_for");
      return waitingFor.isMissingNode() ? word : word + ", awaits " + waitingFor.asLong();
    }
  }

  /** One step of the built-in flow, as a client asks for it. */
  public record Step(String flow, int seq, String kind, int amount) {
    /** The three steps of a flow, in their order. */
    public static List<Step> of(String flow, int amount) {
      var kinds = FlowShape.RESERVATION.kinds();
      return IntStream.range(0, kinds.size())
          .mapToObj(i -> new Step(flow, i + 1, kinds.get(i).value(), amount))
          .toList();
    }

    public String eventId() {
      return flow + seq;
    }

    public String advancePath() {
      return "/flows/" + flow + "/advance";
    }

    /** The body of the advance that commits this step. */
    public String advance() {
      return """
      {"event_id":"%s","expected_seq":%d,"kind":"%s","schema":1,"payload":{"amount":%d}}\
      """
          .formatted(eventId(), seq - 1, kind, amount);
    }

    /** The event that this step is, as it may be posted to an inbox. */
    public String event() {
      return """
      {"event_id":"%s","flow_id":"%s","seq":%d,"kind":"%s","schema":1,"payload":{"amount":%d}}\
      """
          .formatted(eventId(), flow, seq, kind, amount);
    }
  }
}
