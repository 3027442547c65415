package dev.inorder.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.inorder.fixtures.TestSize;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Schedules by seed. A failure names its seed; {@code -Dinorder.simulation.seed=} runs that one
 * alone.
 */
@Tag("proof")
class SimulationTest {
  private static final int SCHEDULES = TestSize.of(200, 50);
  private static final int MANY_SCHEDULES = TestSize.of(1_000, 200);

  private static ScratchFolders folders = ScratchFolders.NONE;

  @BeforeAll
  static void make() throws IOException {
    folders = ScratchFolders.make();
  }

  @AfterAll
  static void delete() {
    folders.close();
  }

  @Test
  void everyScheduleComesToRestAsTheModelSays() {
    run(SCHEDULES);
  }

  @Test
  void everyOneOfManySchedulesComesToRestAsTheModelSays() {
    run(MANY_SCHEDULES);
  }

  @Test
  void theSameSeedIsTheSameSchedule() {
    var first = Simulation.run(7, Parts.REAL, folders);
    var second = Simulation.run(7, Parts.REAL, folders);
    assertThat(first.trace()).isEqualTo(second.trace()).isNotEmpty();
  }

  private static void run(int schedules) {
    var chosen = Long.getLong("inorder.simulation.seed");
    var seeds = chosen == null ? LongStream.range(0, schedules) : LongStream.of(chosen);
    seeds.forEach(seed -> {
      var outcome = Simulation.run(seed, Parts.REAL, folders);
      outcome.failure().ifPresent(failure -> fail(report(seed, outcome.trace()), failure));
    });
  }

  private static String report(long seed, List<String> trace) {
    return """
    to repeat it: mvn package -pl testing/system-tests -am -Dtest=SimulationTest \
    -Dsurefire.failIfNoSpecifiedTests=false -Dinorder.simulation.seed=%d
    %s\
    """
        .formatted(seed, String.join("\n", trace));
  }
}
