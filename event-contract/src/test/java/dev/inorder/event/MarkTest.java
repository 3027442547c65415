package dev.inorder.event;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkTest {
  @Test
  void aMarkIsReadAsItIsWritten() {
    var mark = new Mark(2, 17, new EventId("A.1"));
    assertThat(mark).hasToString("2.17.A.1");
    assertThat(Mark.parse("2.17.A.1")).hasValue(mark);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "1.2", "1.2.", "0.2.A", "1.0.A", "-1.2.A", "a.2.A", "1.2..."})
  void anythingElseIsNoMark(String text) {
    assertThat(Mark.parse(text)).isEmpty();
  }

  @Test
  void theLaterMarkIsGreaterAndALaterEpochIsLater() {
    assertThat(mark("1.3.A")).isGreaterThan(mark("1.2.B"));
    assertThat(mark("2.1.A")).isGreaterThan(mark("1.3.B"));
    assertThat(mark("1.2.A")).isEqualByComparingTo(mark("1.2.B"));
  }

  private static Mark mark(String text) {
    return Mark.parse(text).orElseThrow();
  }
}
