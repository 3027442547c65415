package dev.inorder.kit.operations;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.StopDeadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process whose stop hangs in the way that the first argument says. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("proof")
class StopDeadlineTest {
  private static final String HANGING = "hanging";

  @SuppressWarnings("NullAway.Init")
  private Process process;

  @AfterEach
  void kill() {
    process.destroyForcibly();
  }

  @Test
  void stepThatNeverEndsIsNamedAndTheProcessExits() throws Exception {
    terminateWhenHanging("step");

    assertThat(output())
        .contains("test did not stop within 1 s; it was waiting for thread \"main\"")
        .contains("which was waiting for thread \"stuck\" (StopDeadlineTest.hang)")
        .contains("at java.base/");
    assertThat(process.waitFor()).isEqualTo(ServiceProcess.CANNOT_SERVE);
  }

  @Test
  void startThatNeverEndsIsNamedAndTheProcessExits() throws Exception {
    terminateWhenHanging("start");

    assertThat(output()).contains("\"main\" (StopDeadlineTest.start > StopDeadlineTest.hang)");
    assertThat(process.waitFor()).isEqualTo(ServiceProcess.CANNOT_SERVE);
  }

  @Test
  void brokenDatabaseKeepsItsExitCodeWhenTheStopHangs() throws Exception {
    launch("broken");

    assertThat(output()).contains("did not stop within");
    assertThat(process.waitFor()).isEqualTo(ServiceProcess.BROKEN);
  }

  @Test
  void processExitsAlthoughNobodyReadsItsLog() throws Exception {
    terminateWhenHanging("log");

    assertThat(process.waitFor()).isEqualTo(ServiceProcess.CANNOT_SERVE);
  }

  public static void main(String[] arguments) {
    new ServiceProcess("test", new StopDeadline(Duration.ofSeconds(1)))
        .run(Map.of(), settings -> arguments[0], StopDeadlineTest::start);
  }

  private static AutoCloseable start(String how, KitTelemetry kit) {
    switch (how) {
      case "start" -> hang();
      case "step" -> {
        return Loop.start("stuck", StopDeadlineTest::hang, failure -> {});
      }
      case "broken" -> kit.on(new DatabaseEvent.Broken(new IOException("a broken disk")));
      default -> {
        System.out.println(HANGING);
        return () -> System.out.println("more than a pipe holds".repeat(100_000));
      }
    }
    return StopDeadlineTest::hang;
  }

  private static Duration hang() {
    System.out.println(HANGING);
    new Semaphore(0).acquireUninterruptibly();
    return Duration.ZERO;
  }

  private void launch(String how) throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classes = System.getProperty("java.class.path");
    process =
        new ProcessBuilder(java, "-cp", classes, StopDeadlineTest.class.getName(), how)
            .redirectErrorStream(true)
            .start();
  }

  private void terminateWhenHanging(String how) throws IOException {
    launch(how);
    assertThat(process.inputReader().lines().anyMatch(HANGING::equals)).isTrue();
    // Unlike the process, its handle leaves the output open.
    process.toHandle().destroy();
  }

  private String output() {
    return process.inputReader().lines().collect(joining("\n"));
  }
}
