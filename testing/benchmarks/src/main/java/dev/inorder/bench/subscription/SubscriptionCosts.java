package dev.inorder.bench.subscription;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.postgres.Turns;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * What subscriptions cost. One warmed-up stack per engine takes turns with and without them. An
 * event counts once it is handled, or applied if there is no subscription.
 */
public final class SubscriptionCosts {
  private static final int CALLERS = 64;
  private static final int TURN_EVENTS = 24_000;
  private static final int FAILING_FLOWS = 1_000;
  private static final int HEALTHY_PER_SECOND = 500;
  private static final int BACKLOG_EVENTS = 1_000_000;
  private static final double SLOW_SECONDS = 0.05;
  private static final long POLL_NANOS = 10_000_000;
  private static final Pattern APPLIED = Pattern.compile("\"applied\":(\\d+)");

  private final Stand stand;
  private final double scale;
  private final PrintStream out;
  private final Clients clients;
  private final FlowIds timedIds = FlowIds.ordered(WebhookSubscriber.TIMED);
  private final FlowIds failingIds = FlowIds.ordered(WebhookSubscriber.FAILING);

  private enum Mode {
    NONE,
    WEBHOOK,
    TAKE;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private enum Measurement {
    THROUGHPUT,
    CONCURRENCY,
    FAILING_FLOWS,
    BACKLOG;

    String on(String engine) {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ') + " on " + engine;
    }
  }

  private SubscriptionCosts(Stand stand, double scale, PrintStream out) {
    this.stand = stand;
    this.scale = scale;
    this.out = out;
    this.clients = stand.clients(CALLERS, "m");
  }

  public static void run(
      Path checkout, double scale, Predicate<String> isSelected, PrintStream out) {
    var engines = PostgresServer.isLocal() ? List.of("SQLite", "PostgreSQL") : List.of("SQLite");
    var names =
        engines.stream()
            .flatMap(engine -> Stream.of(Measurement.values()).map(each -> each.on(engine)))
            .toList();
    if (names.stream().noneMatch(isSelected)) {
      throw new IllegalStateException("--only matches none of: " + String.join("; ", names));
    }
    for (var engine : engines) {
      var selected =
          Stream.of(Measurement.values()).filter(each -> isSelected.test(each.on(engine))).toList();
      if (!selected.isEmpty()) {
        try (var stand = Stand.start(checkout, List.of())) {
          var modes = List.of(Mode.NONE, Mode.WEBHOOK);
          if (engine.equals("PostgreSQL")) {
            stand.switchToPostgres();
            modes = List.of(Mode.values());
          }
          new SubscriptionCosts(stand, scale, out).measure(engine, selected, modes);
        }
      }
    }
  }

  private void measure(String engine, List<Measurement> measurements, List<Mode> modes) {
    long end = System.nanoTime() + (long) (Turns.WARM_UP_SECONDS * scale * 1e9);
    while (System.nanoTime() < end) {
      modes.forEach(this::eventsPerSecond);
    }
    var subscribed = modes.subList(1, modes.size());
    for (var measurement : measurements) {
      out.println(measurement.on(engine));
      switch (measurement) {
        case THROUGHPUT -> {
          var rounds = new Rounds<>(modes, 2 * Turns.rounds(scale) - 1, this::eventsPerSecond, out);
          subscribed.forEach(mode -> out.println(rounds.ratio(mode, Mode.NONE)));
        }
        case CONCURRENCY -> concurrency();
        case FAILING_FLOWS -> failingFlows();
        case BACKLOG -> backlog(subscribed);
      }
    }
    stand.finish();
  }

  private double eventsPerSecond(Mode mode) {
    long flows = flows(TURN_EVENTS);
    if (mode == Mode.NONE) {
      long before = applied();
      return rate(flows, events -> stand.await(this::applied, before + events, POLL_NANOS));
    }
    try (var subscriber = subscribe(mode)) {
      return rate(flows, subscriber::await);
    }
  }

  /** Each setting gets the events that it could handle in five seconds at best. */
  private void concurrency() {
    var figures = new Figures();
    for (int concurrency : List.of(4, 16, 64, 256)) {
      try (var subscriber = new WebhookSubscriber(stand, concurrency, SLOW_SECONDS)) {
        long flows = Math.max(concurrency, flows(5 * concurrency / SLOW_SECONDS));
        figures.put("events_per_s_concurrency_" + concurrency, rate(flows, subscriber::await));
      }
    }
    figures.print(out);
  }

  private void failingFlows() {
    var failing = FAILING_FLOWS + " failing";
    var none = "none failing";
    ToDoubleFunction<String> p99 = each -> healthyP99(each.equals(none) ? 0 : FAILING_FLOWS);
    int turns = 2 * Turns.rounds(scale) - 1;
    var rounds = new Rounds<>(List.of(none, failing), turns, "p99 in microseconds", p99, out);
    out.println(rounds.ratio(failing, none));
  }

  /** From when a call was due to the receiver, while the failing flows have their first retries. */
  private double healthyP99(int failingFlows) {
    try (var subscriber = WebhookSubscriber.trivial(stand);
        var load = new FixedRate(stand.url(Service.PRODUCER), timedIds);
        var producer = new Connection(stand.url(Service.PRODUCER))) {
      int warmUp = load.run(HEALTHY_PER_SECOND, Clients.STEPS_OF_A_FLOW).size();
      if (failingFlows > 0) {
        var firstSteps =
            Stream.generate(failingIds::next).map(id -> Step.of(id, Clients.AMOUNT).getFirst());
        Clients.commitBatch(producer, firstSteps.limit(failingFlows).toList());
        stand.await(subscriber::refusedFlows, failingFlows, POLL_NANOS);
      }
      var calls =
          load.run(HEALTHY_PER_SECOND, Clients.STEPS_OF_A_FLOW * (int) Math.ceil(3 * scale));
      subscriber.await((long) warmUp + calls.size());
      var nanos = new Histogram(3);
      calls.forEach(call -> nanos.recordValue(subscriber.arrival(call.step()) - call.due()));
      return nanos.getValueAtPercentile(99) / 1e3;
    }
  }

  /** The subscriptions are paused while the events are applied, and drain one after the other. */
  private void backlog(List<Mode> modes) {
    var subscribers = modes.stream().map(this::subscribe).toList();
    subscribers.forEach(Subscriber::pause);
    long flows =
        Math.ceilDiv(flows(BACKLOG_EVENTS), Clients.FLOWS_IN_A_BATCH) * Clients.FLOWS_IN_A_BATCH;
    long events = flows * Clients.STEPS_OF_A_FLOW;
    long before = applied();
    stand.clients(2, "q").advanceInBatches(flows);
    stand.await(this::applied, before + events, POLL_NANOS);
    var figures = new Figures().put("events", (double) events);
    for (var subscriber : subscribers) {
      try (subscriber) {
        long begin = System.nanoTime();
        subscriber.resume();
        subscriber.await(events);
        figures.put("events_per_s_" + subscriber.name, events * 1e9 / (System.nanoTime() - begin));
      }
    }
    figures.put("peak_resident_mb_consumer", stand.usage(Service.CONSUMER).peakMb()).print(out);
  }

  private Subscriber subscribe(Mode mode) {
    return mode == Mode.TAKE ? new TakeSubscriber(stand) : WebhookSubscriber.trivial(stand);
  }

  /** Events/s from the first call until the wait for that many events has ended. */
  private double rate(long flows, LongConsumer await) {
    long events = flows * Clients.STEPS_OF_A_FLOW;
    long begin = System.nanoTime();
    clients.advance(flows);
    await.accept(events);
    return events * 1e9 / (System.nanoTime() - begin);
  }

  private long applied() {
    var overview = stand.send(Service.CONSUMER, "GET", "/overview", "").require(200);
    return Long.parseLong(APPLIED.matcher(overview).results().findFirst().orElseThrow().group(1));
  }

  private long flows(double events) {
    return Clients.flows(events * scale);
  }
}
