package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The two builds between which a deployment goes back and forth. */
public enum Build {
  PREVIOUS,
  CURRENT;

  /** The first call for the previous release builds it. */
  public Path home() {
    try {
      return this == CURRENT ? StackTest.HOME.toAbsolutePath() : ReleaseBuild.of(Release.latest());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("failed to build " + Release.latest(), e);
    }
  }

  Surroundings in(Path folder) {
    return Surroundings.closed(home(), folder).forAShortLife();
  }

  /** Runs this build's {@code inorder} in a folder, requires success, and returns the output. */
  String run(Path folder, String... arguments) throws IOException, InterruptedException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dinorder.home=" + home(),
                "-jar",
                home().resolve("launcher/target/launcher.jar").toString()));
    command.addAll(List.of(arguments));
    var errors = Files.createTempFile(folder, "errors", ".txt");
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder.environment().putAll(in(folder).environment());
    var process = builder.redirectError(errors.toFile()).start();
    var output = String.join("\n", process.inputReader().lines().toList());
    assertThat(process.waitFor()).as("%s%n%s", output, Files.readString(errors)).isZero();
    return output;
  }
}
