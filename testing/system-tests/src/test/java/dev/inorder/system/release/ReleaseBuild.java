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
  private ReleaseBuild() {}

  /**
   * Returns the folder of a built checkout of the release. Test classes run concurrently, so one
   * builds it while the others wait.
   */
  public static Path of(Release release) throws IOException, InterruptedException {
    var existing = System.getenv(existingBuild(release));
    if (existing != null && !existing.isBlank()) {
      return Path.of(existing).toAbsolutePath();
    }
    synchronized (release) {
      return buildOnce(release);
    }
  }

  private static Path buildOnce(Release release) throws IOException, InterruptedException {
    var home = StackTest.HOME.resolve("target/releases/" + release.number()).toAbsolutePath();
    var finished = home.resolve("finished");
    if (!Files.exists(finished)) {
      var log = Files.createDirectories(home).resolveSibling(release.number() + ".log");
      // Maven would take the half-written jars of an interrupted build to be up to date.
      run(release, StackTest.HOME, log, List.of("rm", "-r", home.toString()));
      var sources = Files.createDirectories(home).resolve("sources.tar").toString();
      run(
          release,
          StackTest.HOME,
          log,
          List.of("git", "archive", "--output=" + sources, release.commit()));
      run(release, home, log, List.of("tar", "-xf", sources));
      run(
          release,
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
              "node,relay-worker,launcher,libraries/inorder-spring-boot-embedded"));
      Files.createFile(finished);
    }
    return home;
  }

  /** The variable that may name a built checkout, such as {@code INORDER_RELEASE_HOME_0_5}. */
  private static String existingBuild(Release release) {
    return "INORDER_RELEASE_HOME_" + release.number().replace('.', '_');
  }

  private static void run(Release release, Path folder, Path log, List<String> command)
      throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    // An outer Maven exports this, and the inner one would take it for its own root.
    builder.environment().remove("MAVEN_PROJECTBASEDIR");
    var process = builder.redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor())
          .as(
              "%s failed. Fetch the whole history, or name a built release in %s.%n%s",
              command, existingBuild(release), Files.readString(log))
          .isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
