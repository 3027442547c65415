package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static dev.inorder.producer.relay.DispatchModel.FLOWS;

import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Signature;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.HandClock;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Seeded random commits, claims, reports, redeliveries and faults, checked by {@link
 * DispatchModel}. The outbox is drained after each round, because a later commit or restart could
 * hide a stranded flow.
 */
final class DispatchSimulation {
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Signature OPERATOR = new Signature("operator", "test");
  private static final int ROUNDS = 5;
  private static final int LARGE_CLAIM = 500;

  private final HandClock clock = new HandClock();
  private final DispatchModel model = new DispatchModel(clock, this::violated);
  private final List<Dispatch> instances = new ArrayList<>();
  private final long[] committed = new long[FLOWS];
  private final List<Claim> unreported = new ArrayList<>();
  private final List<OutboxEntry> inFlight = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private final Map<String, String> violations = new HashMap<>();
  private final DispatchFixture fixture;
  private final long seed;
  private final Random random;

  DispatchSimulation(DispatchFixture fixture, long seed) {
    this.fixture = fixture;
    this.seed = seed;
    this.random = new Random(seed);
  }

  /** Returns the trace up to the first violation of each property. */
  Map<String, String> run() {
    try {
      while (instances.size() < (fixture.isShared() ? 2 : 1)) {
        instances.add(fixture.start(clock, LEASE));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (int left = random.nextInt(10, 60); left > 0; left--) {
          act();
        }
        drain();
      }
      // Quarantined flows must be recoverable too.
      entries(Outbox.Which.QUARANTINED).forEach(this::redeliver);
      drain();
    } catch (RuntimeException e) {
      throw new AssertionError(describe(e.toString()), e);
    } finally {
      instances.forEach(Dispatch::close);
    }
    return violations;
  }

  private void act() {
    int flow = random.nextInt(FLOWS);
    switch (random.nextInt(30)) {
      case 0, 1, 2, 3, 4 -> commit(flow, () -> {});
      case 5 -> commitOutOfOrder(flow);
      case 6, 7, 8, 9, 10, 11, 12 -> claim(limit());
      case 13, 14, 15, 16, 17, 18 -> withRecent(unreported, this::report);
      case 19, 20, 21 -> withRecent(inFlight, this::reportWithoutClaim);
      case 22, 23 -> pass(Duration.ofMillis(random.nextInt(1, 3_000)));
      case 24 -> pass(random.nextInt(4) == 0 ? DispatchPolicy.IN_FLIGHT_TIMEOUT : LEASE);
      case 25, 26 -> withRecent(entries(Outbox.Which.QUARANTINED), this::redeliver);
      case 27 -> withRecent(entries(Outbox.Which.ACCEPTED), this::redeliver);
      case 28 -> claimWithFailure();
      default -> restart();
    }
  }

  private void commit(int flow, Runnable beforeCommit) {
    int count = random.nextInt(1, 4) + (random.nextInt(25) == 0 ? Dispatch.SHARE : 0);
    var events =
        LongStream.rangeClosed(committed[flow] + 1, committed[flow] + count)
            .mapToObj(seq -> step("F" + flow, seq))
            .toList();
    committed[flow] += count;
    fixture.commit(events, clock, beforeCommit);
    trace.add("commit F%d up to seq %d".formatted(flow, committed[flow]));
    events.forEach(model.outbox::commit);
    instance().committed();
  }

  /** On PostgreSQL, a later position is committed and claimed before an earlier one is visible. */
  private void commitOutOfOrder(int flow) {
    trace.add("append to F%d without committing".formatted(flow));
    commit(
        flow,
        () -> {
          commit((flow + 1) % FLOWS, () -> {});
          claim(limit());
        });
  }

  private int limit() {
    return random.nextInt(5) == 0 ? LARGE_CLAIM : random.nextInt(1, 7);
  }

  /** Returns whether the claim has events; if so, it is the last of {@link #unreported}. */
  private boolean claim(int limit) {
    try {
      var instance = instance();
      var claim = instance.claim(limit, Duration.ZERO);
      var events = claim.entries().stream().map(OutboxEntry::eventId).toList();
      trace.add(
          "claim %d on instance %d: %s %s"
              .formatted(limit, instances.indexOf(instance), claim.id(), events));
      model.claimed(claim, limit);
      return !events.isEmpty() && unreported.add(claim);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void claimWithFailure() {
    fixture.failAfter(random.nextInt(2));
    try {
      claim(limit());
    } catch (StorageUnavailable e) {
      trace.add("claim fails");
      model.claimFailed();
    } finally {
      fixture.stopFailing();
    }
  }

  /** Reports all events as sent, or delivers some and picks outcomes for the rest. */
  private void report(Claim claim) {
    unreported.remove(claim);
    int size = claim.entries().size();
    boolean isAllSent = random.nextInt(3) == 0;
    int delivered = isAllSent ? 0 : random.nextInt(size + 1);
    List<Receipt> receipts = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      var entry = claim.entries().get(i);
      switch (isAllSent ? 0 : i < delivered ? -1 : random.nextInt(9)) {
        case 0 -> {
          receipts.add(new Receipt.Sent(entry.eventId()));
          inFlight.add(entry);
        }
        case 1, 2 -> receipts.add(new Receipt.Returned(entry.eventId()));
        case 3, 4 -> {} // A partial report.
        default -> receipts.add(i < delivered ? delivered(entry) : consumerResult(entry));
      }
    }
    if (isAllSent && random.nextInt(4) == 0) {
      // The receipts overtake the report that the events were sent.
      reportWithoutClaim(claim.entries().getFirst());
    }
    report(Optional.of(claim.id()), receipts);
  }

  /** Kafka receipts come in any order, late and more than once: for one event or a whole flow. */
  private void reportWithoutClaim(OutboxEntry entry) {
    boolean isWholeFlow = random.nextBoolean();
    var entries =
        isWholeFlow
            ? inFlight.stream().filter(sent -> sent.flowId().equals(entry.flowId())).toList()
            : List.of(entry);
    if (random.nextInt(5) > 0) {
      inFlight.removeAll(entries);
    }
    report(
        Optional.empty(),
        entries.stream()
            .map(sent -> isWholeFlow ? delivered(sent) : consumerResult(sent))
            .distinct()
            .toList());
  }

  private void report(Optional<String> claim, List<Receipt> receipts) {
    var outcomes =
        receipts.stream()
            .map(receipt -> receipt.eventId() + " " + receipt.getClass().getSimpleName());
    trace.add("report %s %s".formatted(claim.orElse("without a claim"), outcomes.toList()));
    var report = new Report(claim, receipts, Optional.empty());
    instance().report(report);
    model.reported(report);
  }

  private Receipt consumerResult(OutboxEntry entry) {
    return switch (random.nextInt(5)) {
      case 0 -> new Receipt.Quarantine(entry.eventId(), ReceiveWord.ID_CONFLICT);
      case 1, 2 -> new Receipt.Deferred(entry.eventId());
      default -> delivered(entry);
    };
  }

  private static Receipt delivered(OutboxEntry entry) {
    return new Receipt.Delivered(entry.eventId(), entry.digest());
  }

  /** A shared dispatch must also cope with a process that dies before it calls sendAgain. */
  private void redeliver(OutboxEntry entry) {
    boolean notifies = !fixture.isShared() || random.nextBoolean();
    trace.add("redeliver " + entry.eventId() + (notifies ? "" : " without sendAgain"));
    fixture.outbox().redeliver(entry.eventId(), OPERATOR, clock.instant());
    if (notifies) {
      instance().sendAgain(Set.of(entry.flowId()));
    }
    model.redelivered(entry, OPERATOR, notifies);
  }

  private void restart() {
    int index = random.nextInt(instances.size());
    trace.add("restart instance " + index);
    instances.set(index, fixture.start(clock, LEASE)).close();
    if (!fixture.isShared()) {
      model.lostState();
    }
  }

  private void pass(Duration duration) {
    trace.add("pass " + duration);
    clock.pass(duration);
  }

  /** Delivers every new claim. Old claims and events in flight time out, or are reported later. */
  private void drain() {
    trace.add("drain");
    int waits = 0;
    for (int claims = 0; claims < 500 && waits < 4 && !model.deliverable().isEmpty(); claims++) {
      if (claim(claims < 20 ? limit() : LARGE_CLAIM)) {
        var claim = unreported.removeLast();
        report(
            Optional.of(claim.id()),
            claim.entries().stream().map(DispatchSimulation::delivered).toList());
      } else {
        pass(waits++ == 1 ? DispatchPolicy.IN_FLIGHT_TIMEOUT : DispatchPolicy.MAX_BACKOFF);
      }
    }
    var stranded = model.deliverable();
    model.require(stranded.isEmpty(), "every flow is delivered unless quarantined", stranded);
    long unsent = fixture.outbox().countToSend();
    var quarantined = Set.copyOf(fixture.outbox().quarantinedFlows());
    model.require(
        unsent == model.outbox.countToSend()
            && quarantined.equals(Set.copyOf(model.outbox.quarantinedFlows())),
        "the outbox matches the reports",
        unsent + " unsent, quarantined " + quarantined);
  }

  private Dispatch instance() {
    return instances.get(random.nextInt(instances.size()));
  }

  private List<OutboxEntry> entries(Outbox.Which which) {
    return model.outbox.list(new Outbox.Filter(Optional.empty(), which), 0, Integer.MAX_VALUE);
  }

  /** Picks a random item, usually one of the last two. */
  private <T> void withRecent(List<T> items, Consumer<T> action) {
    if (!items.isEmpty()) {
      int range = random.nextInt(3) == 0 ? items.size() : Math.min(items.size(), 2);
      action.accept(items.reversed().get(random.nextInt(range)));
    }
  }

  private void violated(String property, Object detail) {
    violations.computeIfAbsent(
        property, ignored -> describe("Violated: " + property + ": " + detail));
  }

  private String describe(String failure) {
    return "%s (-Dinorder.seed=%d -Dinorder.seeds=1)\n  %s"
        .formatted(failure, seed, String.join("\n  ", trace));
  }
}
