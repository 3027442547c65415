package dev.inorder.flowtypes.retention;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.types.internal.Durations;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** The variable that says how long events are kept. */
public final class RetentionSetting {
  /** These may mean months, and would then delete nearly every event. */
  private static final Pattern FEW_MINUTES = Pattern.compile("([1-9]|1[0-9]|2[0-4]|36)\\h*m");

  private RetentionSetting() {}

  /** Nothing if the variable is unset, empty or {@code off}. */
  public static Optional<Duration> read(Settings settings, String name) {
    return settings
        .find(name)
        .filter(setting -> !setting.text().equalsIgnoreCase("off"))
        .map(RetentionSetting::period);
  }

  private static Duration period(Setting setting) {
    var text = setting.text();
    var period =
        Durations.parse(text)
            .orElseThrow(
                () -> setting.invalid(Durations.ruleFor(text) + "; off keeps every event"));
    if (FEW_MINUTES.matcher(text).matches()) {
      throw setting.invalid(
          "written as %dmin for minutes, or as %dd for as many months; off keeps every event"
              .formatted(period.toMinutes(), 30 * period.toMinutes()));
    }
    return period;
  }
}
