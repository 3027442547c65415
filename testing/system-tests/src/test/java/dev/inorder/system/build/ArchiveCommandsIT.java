package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first command after a build waits for the launcher's class archive. */
@Tag("proof")
class ArchiveCommandsIT {
  private static final String JAVA = System.getProperty("java.home") + "/bin/java";
  private static final String JAR = StackTest.HOME + "/launcher/target/launcher.jar";

  @Test
  void archiveIgnoresTheCallersSettings(@TempDir Path folder) throws Exception {
    var archive = folder.resolve("launcher.jsa");
    runWithoutConsumer(
        0, List.of(StackTest.HOME + "/build/archive-commands", JAVA, JAR, archive.toString()));
    assertThat(archive).isNotEmptyFile();
  }

  @Test
  void failedWarmUpExits() throws Exception {
    runWithoutConsumer(1, List.of(JAVA, "-cp", JAR, "dev.inorder.launcher.WarmUp"));
  }

  private static void runWithoutConsumer(int exitCode, List<String> command) throws Exception {
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("CONSUMER_PORT", "0");
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
  }
}
