package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.summary.TestSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {
  private final List<Path> files = new ArrayList<>();
  @TempDir Path folder;

  @Test
  void leftOutTestsAreCountedAndTheirSoftwareIsNamedOnce() throws IOException {
    report("OneTest", 1, 0);
    report("OtherTest", 0, 3);
    write("missing-software/1.txt", "PostgreSQL");
    write("missing-software/2.txt", "PostgreSQL");
    assertThat(TestSummary.describeFastRun(files))
        .containsExactly(
            "3 tests passed, and at least 3 were left out.",
            "To run what was left out, install PostgreSQL.");
  }

  @Test
  void slowClassIsNamedUnlessItProvesTheMainJob() throws IOException {
    for (int i = 0; i < 100; i++) {
      report("Cheap" + i + "Test", 1, 0);
    }
    report("CrashIT", 80, 0);
    report("NewTest", 20, 0);
    assertThat(TestSummary.describeFastRun(files))
        .containsExactly(
            "306 tests passed, and 0 were left out.",
            "Too slow for mvn verify: NewTest took 10 % of the tests' time. Tag it proof.");
  }

  private void report(String name, int seconds, int skipped) throws IOException {
    write(
        "surefire-reports/TEST-" + name + ".xml",
        """
        <?xml version="1.0"?>
        <testsuite version="3.0.2" name="dev.inorder.%s" time="%d.0" tests="3" errors="0" skipped="%d" failures="0"/>
        """
            .formatted(name, seconds, skipped));
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    files.add(Files.writeString(folder.resolve(name), text));
  }
}
