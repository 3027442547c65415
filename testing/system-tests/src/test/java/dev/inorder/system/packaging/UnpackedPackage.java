package dev.inorder.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The result of {@code make dist}: read-only, behind a symlink, without Maven or a checkout. */
final class UnpackedPackage implements AutoCloseable {
  /** The first repository is a snapshot, so that uncommitted changes are tested too. */
  private static final String INSTALL =
      """
      git init -q --bare origin
      git --git-dir=origin --work-tree="$1" add -A
      git --git-dir=origin --work-tree="$1" -c user.name=test -c user.email=test@example.com \\
        -c commit.gpgSign=false commit -qm Snapshot
      git clone -q "file://$PWD/origin" clone
      make -C clone dist
      mkdir 'my apps' path
      tar -xzf clone/target/inorder-*.tar.gz -C 'my apps' --strip-components=1
      rm -rf origin clone
      chmod -R a-w 'my apps'
      ln -s '../my apps/bin/inorder' $(type -P bash dirname locale readlink) path
      """;

  private final Path folder;
  private final List<Process> started = new ArrayList<>();

  UnpackedPackage(Path folder) throws IOException, InterruptedException {
    this.folder = folder;
    launch(
            new ProcessBuilder(
                    "bash", "-ec", INSTALL, "install", StackTest.HOME.toRealPath().toString())
                .directory(folder.toFile()))
        .awaitExit(0);
  }

  /** A process, and the file with its output. */
  record Run(Process process, Path log) {
    String awaitExit(int code) throws IOException, InterruptedException {
      boolean ended = process.waitFor(10, TimeUnit.MINUTES);
      var output = Files.readString(log);
      assertThat(ended).as(output).isTrue();
      assertThat(process.exitValue()).as(output).isEqualTo(code);
      return output;
    }

    /** Waits until a service listens, and returns its URL. */
    String awaitUrl(String linePrefix) {
      var serving = Pattern.compile("(?m)^" + linePrefix + ".*serving (http\\S+)\n");
      return StackTest.await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> Files.readString(log), output -> serving.matcher(output).find())
          .transform(output -> serving.matcher(output).results().findFirst().orElseThrow())
          .group(1);
    }
  }

  Path home() {
    return folder.resolve("my apps");
  }

  Run start(Path workingFolder, Map<String, String> settings, String... arguments)
      throws IOException {
    var builder = new ProcessBuilder(folder.resolve("path/inorder").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().putAll(settings);
    builder.environment().put("PATH", folder.resolve("path").toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return launch(builder.directory(workingFolder.toFile()));
  }

  /** Stops every process. More can be started afterwards. */
  @Override
  public void close() {
    started.forEach(Process::destroy);
    started.forEach(process -> process.onExit().join());
    started.clear();
  }

  private Run launch(ProcessBuilder builder) throws IOException {
    var log = Files.createTempFile(folder, "output", ".txt");
    var process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    started.add(process);
    return new Run(process, log);
  }
}
