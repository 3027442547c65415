package dev.inorder.kit.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.database.DatabaseEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process of its own whose service does what the first argument says. */
@Timeout(30)
class ServiceProcessTest {

  @Test
  void aStartThatFailsUnexpectedlyEndsTheProcessAndIsToldWhole() throws Exception {
    var ended = run("start");
    assertThat(ended.exitCode()).isEqualTo(ServiceProcess.CANNOT_SERVE);
    assertThat(ended.said()).contains("a slip", "at " + ServiceProcessTest.class.getName());
  }

  @Test
  void aStopThatFailsIsNoSuccess() throws Exception {
    var ended = run("close");
    assertThat(ended.exitCode()).isEqualTo(ServiceProcess.BROKEN);
    assertThat(ended.said()).contains("test: did not stop cleanly", "a slip");
  }

  public static void main(String[] arguments) {
    ServiceProcess.run(
        "test",
        Map.of(),
        settings -> settings,
        (ignored, kit) -> {
          if (arguments[0].equals("start")) {
            throw new IllegalStateException("a slip");
          }
          kit.on(new DatabaseEvent.Broken(new IOException("a broken disk")));
          return () -> {
            throw new IllegalStateException("a slip");
          };
        });
  }

  private record Ended(int exitCode, String said) {}

  private static Ended run(String what) throws IOException, InterruptedException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var process =
        new ProcessBuilder(
                java,
                "-cp",
                System.getProperty("java.class.path"),
                ServiceProcessTest.class.getName(),
                what)
            .redirectErrorStream(true)
            .start();
    try (var said = process.getInputStream()) {
      var text = new String(said.readAllBytes(), UTF_8);
      return new Ended(process.waitFor(), text);
    }
  }
}
