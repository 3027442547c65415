package dev.inorder.producer.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochRuleTest {
  private static final List<Epoch> EPOCHS =
      List.of(
          new Epoch(300, Instant.EPOCH, Optional.empty()),
          ended(200, 290, "a reader is ahead"),
          ended(100, 190, Epoch.Restored.COPIED),
          ended(1, 90, Epoch.Restored.COPIED));

  @ParameterizedTest
  @CsvSource({
    "50,", "95,", "100,100", "150,100", "199,", "200,200", "250,249", "295,294", "297,", "350,300"
  })
  void onlyANewEventAfterARestoreConflictsWithOlderOnes(long committed, Long expected) {
    assertThat(
            new EpochRule(EPOCHS.getFirst().number(), EPOCHS)
                .conflictsBefore(Instant.ofEpochSecond(committed)))
        .isEqualTo(Optional.ofNullable(expected).map(Instant::ofEpochSecond));
  }

  @ParameterizedTest
  @CsvSource({"80,20", "95,0", "150,100", "180,120", "199,0", "250,249", "350,300", "400,340"})
  void relaySuspectsARollbackInEveryEpoch(long committed, long expected) {
    assertThat(
            new EpochRule(EPOCHS.getFirst().number(), EPOCHS)
                .atRelay(Instant.ofEpochSecond(committed)))
        .isEqualTo(Instant.ofEpochSecond(expected));
  }

  private static Epoch ended(long number, long noticed, String why) {
    return new Epoch(
        number,
        Instant.EPOCH,
        Optional.of(new Epoch.Restored(Instant.ofEpochSecond(noticed), why)));
  }
}
