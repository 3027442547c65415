package dev.inorder.bench.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundsTest {
  @ParameterizedTest
  @CsvSource({
    "5, range 1.00 to 5.00",
    "21, median 6.000 to 16.000",
    "100, median 40.000 to 61.000"
  })
  void intervalOfTheMedianHasTheRanksOfTheSignTest(int count, String ending) {
    var turn = new AtomicInteger();
    var rounds =
        new Rounds<>(
            List.of("a", "b"),
            count,
            name -> name.equals("a") ? turn.incrementAndGet() : 1,
            new PrintStream(OutputStream.nullOutputStream()));

    assertThat(rounds.ratio("a", "b")).endsWith(ending);
  }
}
