package dev.inorder.producer.timeout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.producer.HandClock;
import dev.inorder.producer.append.Backlog;
import dev.inorder.producer.timeout.TimeoutScheduler.Timeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class TimeoutSchedulerTest implements Timeouts {
  private final HandClock clock = new HandClock();
  private final Instant start = clock.instant();
  private final Backlog backlog = new Backlog(1_000, 0);
  private final List<Integer> batches = new ArrayList<>();
  private Optional<Instant> earliest = Optional.of(start.minusSeconds(60));
  private boolean areDefined = true;
  private Instant comparedAt = start;
  private Runnable inTransaction = () -> {};
  private final TimeoutScheduler firing =
      new TimeoutScheduler(this, clock, backlog, since -> comparedAt.isAfter(since), ignored -> {});

  @Test
  void waitsUntilTheNextIsDueAndRarelyPollsWithoutTimeouts() {
    earliest = Optional.of(start.plusMillis(40));
    assertThat(firing.step()).isEqualTo(Duration.ofMillis(40));
    earliest = Optional.empty();
    assertThat(firing.step()).isEqualTo(TimeoutScheduler.POLL);
    areDefined = false;
    assertThat(firing.step()).isEqualTo(TimeoutScheduler.UNUSED_POLL);
    assertThat(batches).isEmpty();
  }

  @Test
  void leavesHalfOfTheBacklogToAppends() {
    for (long events : List.of(0L, 490L, 500L)) {
      backlog.recount(events);
      firing.step();
    }

    assertThat(batches).containsExactly(TimeoutScheduler.BATCH, 10);
  }

  @Test
  void eachHoldWaitsForANewComparison() {
    for (int hold = 0; hold < 2; hold++) {
      firing.hold(clock.instant());
      firing.step();
      assertThat(batches).hasSize(hold);

      clock.pass(Duration.ofSeconds(1));
      comparedAt = clock.instant();
      firing.step();
      assertThat(batches).hasSize(hold + 1);
    }
  }

  @Test
  void batchThatReconnectsIsHeld() {
    inTransaction = () -> firing.hold(start);
    firing.step();

    assertThat(batches).isEmpty();
  }

  @Test
  void absentConsumerHoldsThemOnlyBriefly() {
    firing.hold(start);
    clock.pass(TimeoutScheduler.LONGEST_HOLD);
    firing.step();

    assertThat(batches).hasSize(1);
  }

  @Override
  public Optional<Instant> earliest() {
    return earliest;
  }

  @Override
  public boolean areDefined() {
    return areDefined;
  }

  @Override
  public Batch fire(BooleanSupplier isHeld, int limit) {
    inTransaction.run();
    if (!isHeld.getAsBoolean()) {
      batches.add(limit);
    }
    return new Batch(0, List.of());
  }

  @Test
  void holdEndsAfterTheClockIsSetBack() {
    earliest = Optional.of(start.minus(Duration.ofHours(2)));
    firing.hold(start);
    clock.pass(Duration.ofHours(-1));

    firing.step();

    assertThat(batches).hasSize(1);
  }

  @Override
  public Optional<Instant> lastCommit() {
    return Optional.empty();
  }

  @Override
  public Optional<String> restartFuture(String after) {
    return Optional.empty();
  }
}
