package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.queue.KindHistory.Span;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KindHistoryTest {
  private static final List<String> NARROW = List.of("a.x");
  private static final List<String> WIDE = List.of("a.x", "a.y");

  @Test
  void removedKindCountsUpToTheLastAppliedEvent() {
    var history = KindHistory.since(0, WIDE).changedTo(NARROW, 5, 500_000, _ -> Optional.empty());

    assertThat(history.at(500_000)).isEqualTo(WIDE);
    assertThat(history.at(500_001)).isEqualTo(NARROW);
    assertThat(history.changedTo(WIDE, 400_000, 600_000, _ -> Optional.empty()))
        .isEqualTo(KindHistory.since(0, WIDE));
  }

  @Test
  void newKindWasAbsentOnlySinceARestore() {
    assertThat(KindHistory.since(0, NARROW).changedTo(WIDE, 9, 9, _ -> Optional.empty()).absences())
        .isEmpty();
    assertThat(KindHistory.since(0, NARROW).changedTo(WIDE, 9, 9, _ -> Optional.of(4L)).absences())
        .containsExactly(new Span("a.y", 4, 9));
  }

  @Test
  void recordedAbsenceLeavesNoTrace() {
    var history =
        KindHistory.since(0, WIDE)
            .changedTo(NARROW, 2, 2, _ -> Optional.empty())
            .changedTo(WIDE, 9, 9, _ -> Optional.empty())
            .recordedTo(5);

    assertThat(history.absences()).containsExactly(new Span("a.y", 5, 9));
    assertThat(history.recordedTo(9)).isEqualTo(KindHistory.since(0, WIDE));
  }
}
