package dev.inorder.flowtypes.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.Cut.StoredStep;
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

  /** The list has a run of events from next year, and then one for each number of days from now. */
  private boolean isFirstOld(int run, int spacing, int... days) {
    List<StoredStep> list = new ArrayList<>();
    for (int i = 0; i < run + days.length; i++) {
      var at = NOW.plus(Duration.ofDays(i < run ? 365 : days[i - run]));
      list.add(new StoredStep((i + 1L) * spacing, i, 0, new FlowId("A"), i + 1, at, 1));
    }
    var corrected =
        cutoff.corrected(
            list.subList(0, 1), key -> list.stream().filter(step -> step.key() > key).findFirst());
    return cutoff.isOld(corrected.getFirst());
  }
}
