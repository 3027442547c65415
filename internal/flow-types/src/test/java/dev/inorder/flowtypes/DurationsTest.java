package dev.inorder.flowtypes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.flowtypes.retention.RetentionSetting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.types.internal.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30d             | 30d
          "30 days"       | 30d
          1 Day           | 1d
          12H             | 12h
          2w              | 14d
          90m             | 1h30m
          5 MIN           | 5m
          10s             | 10s
          1d12h           | 1d12h
          1 day, 12 hours | 1d12h
          1 h and 5 s     | 1h5s
          P30D            | 30d
          p2w             | 14d
          P1DT12H         | 1d12h
          PT90M           | 1h30m
          36500d          | 36500d
          """)
  void periodIsReadAsPeopleTypeIt(String typed, String meant) {
    var period = retention(typed);

    assertThat(period.map(Durations::format)).contains(meant);
    assertThat(Durations.parse(meant)).isEqualTo(period);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "off", "OFF", "'off'"})
  void emptyOrOffKeepsEverything(String typed) {
    assertThat(retention(typed)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30              | a unit, such as 30d for days
          0               | longer than zero
          0d              | longer than zero
          -1              | a positive period
          -30d            | a positive period
          1M              | minutes or months
          6m              | 6min for minutes, or as 180d for as many months
          1 month         | 30d for a month
          P1M             | 30d for a month
          1y              | 365d for a year
          P1Y             | 365d for a year
          1.5d            | whole numbers
          36501d          | from 1s to 36500d
          999999999999w   | from 1s to 36500d
          500ms           | from 1s to 36500d
          1d1d            | from 1s to 36500d
          1d12            | with a unit
          P               | with a unit
          true            | with a unit
          """)
  void doubtfulPeriodStopsTheStartAndNamesTheAlternative(String typed, String cause) {
    assertThatThrownBy(() -> retention(typed))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageStartingWith("PRODUCER_RETENTION is \"%s\"; it must be ", typed)
        .hasMessageContaining(cause)
        .hasMessageEndingWith("off keeps every event");
  }

  private Optional<Duration> retention(String typed) {
    return RetentionSetting.read(
        new Settings(Map.of("PRODUCER_RETENTION", typed)), "PRODUCER_RETENTION");
  }
}
