package dev.inorder.flowtypes.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CutoffTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private final Cutoff cutoff = new Cutoff(NOW, Duration.ofDays(7));

  @Test
  void futureEventsAreOldOnlyIfTheNextOrdinaryOneIs() {
    for (int run = 1; run < 300; run++) {
      for (int spacing : List.of(1, 7)) {
        assertThat(isFirstOld(run, spacing, -8, -1, -1)).as("a run of %d", run).isTrue();
        assertThat(isFirstOld(run, spacing, -8)).as("a run of %d", run).isTrue();
        assertThat(isFirstOld(run, spacing, -1)).isFalse();
        assertThat(isFirstOld(run, spacing)).isFalse();
      }
    }
  }

  @Test
  void olderEventThatWasArchivedLaterDoesNotMakeAFutureOneOld() {
    var list = List.of(step(1, 20, 365), step(2, 10, -30), step(3, 30, -1));

    for (int window = 1; window <= list.size(); window++) {
      var corrected =
          cutoff.corrected(
              list.subList(0, window),
              key -> list.stream().filter(step -> step.key() > key).findFirst());
      assertThat(corrected.getFirst().at()).isEqualTo(list.getLast().at());
    }
  }

  private static StoredStep step(long key, long position, int days) {
    return new StoredStep(key, position, 0, new FlowId("A"), 1, NOW.plus(Duration.ofDays(days)), 1);
  }

  /** The list has a run of events from next year, and then one for each number of days from now. */
  private boolean isFirstOld(int run, int spacing, int... days) {
    List<StoredStep> list = new ArrayList<>();
    for (int i = 0; i < run + days.length; i++) {
      list.add(step((i + 1L) * spacing, i, i < run ? 365 : days[i - run]));
    }
    var corrected =
        cutoff.corrected(
            list.subList(0, 1), key -> list.stream().filter(step -> step.key() > key).findFirst());
    return cutoff.isOld(corrected.getFirst());
  }
}
