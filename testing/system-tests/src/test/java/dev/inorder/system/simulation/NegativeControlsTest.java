package dev.inorder.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** That the simulation would notice: each mistake is found by some schedule. */
@Tag("proof")
class NegativeControlsTest {
  private static final int MOST_SCHEDULES = 300;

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
  void everyMistakeIsFound() {
    List<SeededBug> missed = new ArrayList<>();
    for (var bug : SeededBug.values()) {
      find(bug)
          .ifPresentOrElse(how -> System.out.printf("%-40s %s%n", bug, how), () -> missed.add(bug));
    }
    int all = SeededBug.values().length;
    System.out.printf("mistakes found: %d of %d%n", all - missed.size(), all);
    assertThat(missed).isEmpty();
    assertThat(all).isGreaterThanOrEqualTo(20);
  }

  private static Optional<String> find(SeededBug bug) {
    for (long seed = 0; seed < MOST_SCHEDULES; seed++) {
      var failure = Simulation.run(seed, bug, folders).failure();
      if (failure.isPresent() && failure.get() instanceof Violation violation) {
        return Optional.of("by seed %d: %s".formatted(seed, violation.getMessage()));
      }
    }
    return Optional.empty();
  }
}
