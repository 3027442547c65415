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

/** An unpacked archive: read-only, behind a symlink, without Maven or a checkout. */
final class UnpackedPackage implements AutoCloseable {
  /** The first repository is a snapshot, so that uncommitted changes are tested too. */
  private static final String BUILD =
      """
      git init -q --bare origin
      git --git-dir=origin --work-tree="$1" add -A
      git --git-dir=origin --work-tree="$1" -c user.name=test -c user.email=test@example.com \\
        -c commit.gpgSign=false commit -qm Snapshot
      git clone -q "file://$PWD/origin" clone
      make -C clone dist
      mv clone/target/inorder-*.tar.gz archive
      rm -rf origin clone
      """;

  private static final String UNPACK =
      """
      mkdir 'my apps' path
      tar -xzf archive -C 'my apps' --strip-components=1
      chmod -R a-w 'my apps'
      ln -s '../my apps/bin/inorder' $(type -P $2) path
      """;

  private final Path folder;
  private final List<Process> started = new ArrayList<>();

  private UnpackedPackage(Path folder, String script, String programs)
      throws IOException, InterruptedException {
    this.folder = folder;
    var checkout = StackTest.HOME.toRealPath().toString();
    var builder = new ProcessBuilder("bash", "-ec", script + UNPACK, "install", checkout, programs);
    launch(builder.directory(folder.toFile())).awaitExit(0);
  }

  /** The result of {@code make dist}, which uses the tests' Java. */
  static UnpackedPackage plain(Path folder) throws IOException, InterruptedException {
    return new UnpackedPackage(folder, BUILD, "bash locale readlink");
  }

  /** The archive of {@code make packages}, without Java or Bash. */
  static UnpackedPackage selfContained(Path folder) throws IOException, InterruptedException {
    return new UnpackedPackage(
        folder, "ln -s \"$1\"/target/packages/inorder-*.tar.gz archive\n", "readlink");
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

    void awaitOutput(String text) {
      StackTest.await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(log).content().contains(text));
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
    if (!Files.exists(home().resolve("runtime"))) {
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    }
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
