package dev.inorder.producer.timeout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.producer.HandClock;
import dev.inorder.producer.append.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FiringTest implements Timeouts {
  private final HandClock clock = new HandClock();
  private final Instant start = clock.instant();
  private final Backlog backlog = new Backlog(1_000, 0);
  private final List<Call> calls = new ArrayList<>();
  private Optional<Instant> earliest = Optional.of(start.minusSeconds(60));
  private boolean areDefined = true;
  private boolean isCompared = true;
  private final Firing firing =
      new Firing(this, clock, backlog, new Firing.Start(start, () -> isCompared), _ -> {});

  private record Call(Instant dueFrom, int limit) {}

  @Test
  void waitsUntilTheNextIsDueAndRarelyPollsWithoutTimeouts() {
    earliest = Optional.of(start.plusMillis(40));
    assertThat(firing.step()).isEqualTo(Duration.ofMillis(40));
    earliest = Optional.empty();
    assertThat(firing.step()).isEqualTo(Firing.POLL);
    areDefined = false;
    assertThat(firing.step()).isEqualTo(Firing.UNUSED_POLL);
    assertThat(calls).isEmpty();
  }

  @Test
  void leavesHalfOfTheBacklogToAppends() {
    for (long events : List.of(0L, 490L, 500L)) {
      backlog.recount(events);
      firing.step();
    }

    assertThat(calls).extracting(Call::limit).containsExactly(Firing.BATCH, 10);
  }

  @Test
  void thoseOverdueAtTheStartWaitForTheConsumers() {
    isCompared = false;
    firing.step();
    isCompared = true;
    firing.step();

    assertThat(calls).extracting(Call::dueFrom).containsExactly(start, Instant.EPOCH);
  }

  @Test
  void absentConsumerHoldsThemOnlyBriefly() {
    isCompared = false;
    clock.pass(Firing.LONGEST_HOLD);
    firing.step();

    assertThat(calls).extracting(Call::dueFrom).containsExactly(Instant.EPOCH);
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
  public Batch fire(Instant dueFrom, int limit) {
    calls.add(new Call(dueFrom, limit));
    return new Batch(0, List.of());
  }
}
