package dev.inorder.producer.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.TypeFilter;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CopyRuleTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ReaderInstance ORIGINAL = new ReaderInstance("a", "first", "here", "host");
  private static final ReaderInstance DRILL = new ReaderInstance("b", "second", "there", "host");

  @Test
  void restoreToAnotherPlaceGetsItsOwnRowWithoutTheBookmark() {
    assertThat(decide(DRILL, 5, row("mail", ORIGINAL, 100, 0)))
        .isEqualTo(new CopyRule.Added(Optional.empty()));
  }

  @Test
  void unnoticedCopyInheritsTheBookmarkThatRevealsIt() {
    assertThat(
            decide(
                new ReaderInstance("b", "first", "there", "host"),
                5,
                row("mail", ORIGINAL, 100, 0)))
        .isEqualTo(new CopyRule.Added(Optional.of("of.mail")));
  }

  @Test
  void restoreInPlaceReplacesTheRow() {
    var stored = row("mail", ORIGINAL, 100, 0);
    assertThat(decide(new ReaderInstance("b", "second", "here", "host"), 5, stored))
        .isEqualTo(new CopyRule.Replaces(stored));
  }

  @Test
  void sameUrlFromAnotherHostReplacesTheRowOnlyIfItIsNotBehind() {
    var stored = row("mail", ORIGINAL, 100, 0);
    var restarted = new ReaderInstance("b", "first", "here", "other");
    assertThat(decide(restarted, 10, stored)).isEqualTo(new CopyRule.Replaces(stored));
    assertThat(decide(restarted, 9, stored)).isInstanceOf(CopyRule.Added.class);
  }

  @Test
  void originalTakesTheNameBackAtOnceAndACopyOnlyAfterSilence() {
    var displaced = row("mail~1", ORIGINAL, 100, 0);
    assertThat(decide(ORIGINAL, 10, row("mail", DRILL, 10, 0), displaced))
        .isEqualTo(new CopyRule.Known(displaced, true));
    var copy = row("mail~1", DRILL, 10, 0);
    assertThat(decide(DRILL, 10, row("mail", ORIGINAL, 100, 59), copy))
        .isEqualTo(new CopyRule.Known(copy, false));
    assertThat(decide(DRILL, 10, row("mail", ORIGINAL, 100, 61), copy))
        .isEqualTo(new CopyRule.Known(copy, true));
  }

  @Test
  void copyBeyondTheLimitIsRejected() {
    var rows = Collections.nCopies(CopyRule.LIMIT, row("mail", ORIGINAL, 100, 0));
    assertThat(decide(DRILL, 5, rows.toArray(ReaderRow[]::new))).isEqualTo(new CopyRule.TooMany());
  }

  private static CopyRule.Verdict decide(ReaderInstance caller, long read, ReaderRow... rows) {
    var cursor =
        new FeedCursor(
            1, read, new FeedPoint(read, "x"), new Reader.Start(0, NOW), TypeFilter.parse(""));
    return CopyRule.decide(
        List.of(rows), caller, ReaderPosition.held(Optional.empty(), cursor), NOW);
  }

  /** A row that has fetched up to number 10. */
  private static ReaderRow row(
      String name, ReaderInstance instance, int ageSeconds, int silentSeconds) {
    var all = TypeFilter.parse("");
    var progress = new Reader.Progress(10, 10, 0, NOW.minusSeconds(silentSeconds));
    return new ReaderRow(
        new Reader(
            name, "id", all, Optional.empty(), new Reader.Start(0, NOW), progress, all, false),
        Optional.of(instance),
        NOW.minusSeconds(ageSeconds),
        Optional.of("of." + name),
        Optional.empty(),
        false);
  }
}
