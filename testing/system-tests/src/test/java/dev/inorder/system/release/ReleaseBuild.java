package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds a release's services and libraries from the Git history, once for each {@code target}
 * folder.
 */
public final class ReleaseBuild {
  private static final String EXISTING_BUILD = "INORDER_RELEASE_HOME";

  private ReleaseBuild() {}

  /** Returns the folder of a built checkout of the latest release. */
  public static Path latest() throws IOException, InterruptedException {
    var release = Release.THIRD;
    var existing = System.getenv(EXISTING_BUILD);
    if (existing != null && !existing.isBlank()) {
      return Path.of(existing).toAbsolutePath();
    }
    var home = StackTest.HOME.resolve("target/releases/" + release.commit()).toAbsolutePath();
    var finished = home.resolve("finished");
    if (!Files.exists(finished)) {
      var sources = Files.createDirectories(home).resolve("sources.tar").toString();
      var log = home.resolve("build.log");
      run(StackTest.HOME, log, List.of("git", "archive", "--output=" + sources, release.commit()));
      run(home, log, List.of("tar", "-xf", sources));
      run(
          home,
          log,
          List.of(
              "mvn",
              "-B",
              "-q",
              "package",
              "-Dquick",
              "-am",
              "-pl",
              "node,relay-worker,libraries/inorder-spring-boot-embedded"));
      Files.createFile(finished);
    }
    return home;
  }

  private static void run(Path folder, Path log, List<String> command)
      throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    // An outer Maven exports this, and the inner one would take it for its own root.
    builder.environment().remove("MAVEN_PROJECTBASEDIR");
    var process = builder.redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor())
          .as(
              "%s failed. Fetch the whole history, or name a built release in %s.%n%s",
              command, EXISTING_BUILD, Files.readString(log))
          .isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
