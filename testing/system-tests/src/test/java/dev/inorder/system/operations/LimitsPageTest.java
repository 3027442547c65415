package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Each value in limits.md equals the constant that follows it, as in {@code 8 KiB<!--
 * event.Limits#EVENT_BYTES -->}.
 */
class LimitsPageTest {
  private static final Path PAGE = StackTest.HOME.resolve("docs/reference/limits.md");
  private static final Pattern VALUE =
      Pattern.compile(
          "(?<number>\\d[\\d,.]*) ?(?<unit>[A-Za-z]*)<!-- (?<owner>[\\w.$]+)#(?<field>\\w+) -->");

  /** A table row that is neither a header nor the rule below one. */
  private static final Pattern ROW = Pattern.compile("(?m)^\\|(?! ---).*$(?!\\R\\| ---)");

  /** An amount in seconds if it is a time, and otherwise in bytes or items. */
  private record Quantity(BigDecimal amount, boolean isTime) {
    Quantity {
      amount = amount.stripTrailingZeros();
    }
  }

  @Test
  void everyValueEqualsItsConstant() throws IOException, ReflectiveOperationException {
    List<String> wrong = new ArrayList<>();
    var value = VALUE.matcher(Files.readString(PAGE));
    while (value.find()) {
      var owner = Class.forName("dev.inorder." + value.group("owner"));
      var field = owner.getDeclaredField(value.group("field"));
      field.setAccessible(true);
      var actual = field.get(null);
      var documented = quantity(value.group("number").replace(",", ""), value.group("unit"));
      if (!documented.equals(constant(field.getName(), actual))) {
        wrong.add(value.group() + " is " + actual + " in the code");
      }
    }

    assertThat(wrong).isEmpty();
  }

  @Test
  void everyRowNamesAConstantForEachOfItsNumbers() throws IOException {
    var rows = ROW.matcher(Files.readString(PAGE)).results().map(row -> row.group()).toList();

    assertThat(rows).isNotEmpty();
    for (var row : rows) {
      assertThat(row).containsPattern(VALUE);
      assertThat(VALUE.matcher(row).replaceAll(""))
          .as("numbers without a constant, or constants without a number")
          .doesNotContainPattern("\\d|<!--");
    }
  }

  private static Quantity constant(String name, Object value) {
    if (value instanceof Duration duration) {
      return new Quantity(BigDecimal.valueOf(duration.toNanos(), 9), true);
    }
    var unit = name.endsWith("_MS") ? "ms" : name.endsWith("_SECONDS") ? "s" : "";
    return quantity(value.toString(), unit);
  }

  private static Quantity quantity(String number, String unit) {
    double factor =
        switch (unit) {
          case "", "s" -> 1;
          case "KiB" -> 1 << 10;
          case "MiB" -> 1 << 20;
          case "ms" -> 0.001;
          case "min" -> 60;
          case "h" -> 3_600;
          case "days" -> 86_400;
          default -> throw new AssertionError("unknown unit in " + number + " " + unit);
        };
    boolean isTime = !unit.isEmpty() && !unit.endsWith("iB");
    return new Quantity(new BigDecimal(number).multiply(BigDecimal.valueOf(factor)), isTime);
  }
}
