package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("proof")
class HangWatchdogTest {
  private static final String PLACE = "hang.in";

  /** Surefire does not run nested classes, so only {@link #main} does. */
  static class Hanging {
    @Test
    void test() {
      hangIn("test");
    }

    @AfterEach
    void afterEach() {
      hangIn("afterEach");
    }

    @AfterAll
    static void afterAll() {
      hangIn("afterAll");
    }

    private static void hangIn(String place) {
      if (place.equals(System.getProperty(PLACE))) {
        // The limit is set only now, so that a slow start cannot exceed it.
        System.setProperty("inorder.hang.seconds", "1");
        new Semaphore(0).acquireUninterruptibly();
      }
    }

    public static void main(String[] arguments) {
      var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Hanging.class));
      LauncherFactory.create().execute(request.build());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"test", "afterEach", "afterAll"})
  void hangEndsTheJvmWithItsThreads(String place, @TempDir Path folder) throws Exception {
    Files.createDirectory(folder.resolve("target"));
    var jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-D" + PLACE + "=" + place,
                "-cp",
                System.getProperty("java.class.path"),
                Hanging.class.getName())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    var output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(jvm.waitFor()).as(output).isOne();
    assertThat(output)
        .containsPattern("Failed: .*Hanging.* has hung for 1 seconds")
        .containsPattern("hangIn\\(HangWatchdogTest.java:\\d+\\) < " + place + "\\(");
  }
}
