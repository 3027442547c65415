package dev.inorder.producer.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the parts of a report prove. The clock is fixed, which must not matter. */
class ReportReceiptTest {
  private static final Instant NOW = Instant.ofEpochMilli(1_000);
  private static final Reader.Progress AT_TEN = new Reader.Progress(10, 10, 0, NOW);

  private final ReportReceipt first = record(AT_TEN, 20, part("", "m", Optional.empty()));

  @Test
  void roundProvesTheCursorOfItsFirstPartOnlyWhenItEnds() {
    assertThat(first.proven()).isEqualTo(10);
    assertThat(record(first.progress(0), 30, part("m", "", Optional.of(first))).proven())
        .isEqualTo(20);
  }

  @Test
  void roundThatListsAllNewFlowsProvesTheLatestCursor() {
    var last = withAllNew(part("m", "", ReportReceipt.parse(first.text())));

    assertThat(record(first.progress(0), 30, last).proven()).isEqualTo(30);
  }

  @Test
  void newFlowsCarryAProofForwardOnlyIfItReachedTheReceipt() {
    var next = withAllNew(part("m", "t", Optional.of(first)));

    assertThat(record(new Reader.Progress(25, 20, 0, NOW), 30, next).proven()).isEqualTo(30);
    assertThat(record(new Reader.Progress(25, 19, 0, NOW), 30, next).proven()).isEqualTo(19);
  }

  @Test
  void roundProvesNothingAfterARestoreOrAnotherWrite() {
    var second = record(first.progress(0), 20, part("m", "t", Optional.of(first)));
    var last = withAllNew(part("t", "", Optional.of(second)));

    for (var stored :
        List.of(first.progress(0), new Reader.Progress(20, 10, 0, NOW.plusSeconds(1)))) {
      var receipt = record(stored, 20, last);
      assertThat(receipt.proven()).isEqualTo(10);
      assertThat(receipt.needsNewRound()).isTrue();
    }
  }

  @Test
  void readerThatWentBackLosesItsProof() {
    var last = withAllNew(part("m", "", Optional.of(first)));

    assertThat(record(first.progress(0), 15, last).proven()).isZero();
  }

  private static ReaderReport.ReportRange part(
      String after, String through, Optional<ReportReceipt> last) {
    return new ReaderReport.ReportRange(
        FlowId.parse(after), FlowId.parse(through), last, false, List.of());
  }

  private static ReaderReport.ReportRange withAllNew(ReaderReport.ReportRange part) {
    return new ReaderReport.ReportRange(
        part.after(), part.through(), part.receipt(), true, List.of());
  }

  private static ReportReceipt record(
      Reader.Progress stored, long cursor, ReaderReport.ReportRange part) {
    var contact =
        new Reader.Contact(cursor, true, new FeedPoint(cursor, ""), TypeFilter.parse(""), NOW);
    return ReportReceipt.of(stored, contact, part);
  }
}
