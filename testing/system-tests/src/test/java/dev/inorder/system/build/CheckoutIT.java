package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether {@code ./inorder} takes a checkout to be built. The jars are empty files. */
class CheckoutIT {
  private static final List<String> BUILT_BY_UP =
      List.of("launcher", "producer-service", "consumer-service", "relay-worker");

  @TempDir Path home;

  @BeforeEach
  void buildWhatUpBuilds() throws IOException {
    for (var module : BUILT_BY_UP) {
      build(module);
      try (var jars = Files.list(StackTest.HOME.resolve(module + "/target/lib"))) {
        for (var jar : jars.toList()) {
          var artifact = jar.getFileName().toString().replaceFirst("-[0-9].*", "");
          for (var dependency : modulesNamed(artifact)) {
            build(dependency);
          }
        }
      }
    }
  }

  @Test
  void secondStartNeedsNoBuild() throws Exception {
    assertThat(isBuilt("launcher")).isTrue();
  }

  @Test
  void nodeAlsoNeedsItsApi() throws Exception {
    build("node");
    assertThat(isBuilt("node")).isFalse();

    build("internal/node-api");
    assertThat(isBuilt("node")).isTrue();
  }

  @Test
  void sourcesAreComparedWithTheNewestJar() throws Exception {
    write("launcher/target/a-0.1.0.jar", 1);
    write("launcher/target/z-0.1.0.jar", 1);
    assertThat(isBuilt("launcher")).isTrue();

    write("launcher/src/main/Changed.java", 4);
    assertThat(isBuilt("launcher")).isFalse();
  }

  private static List<String> modulesNamed(String artifact) {
    return Stream.of(artifact, "internal/" + artifact, "libraries/" + artifact)
        .filter(module -> Files.exists(StackTest.HOME.resolve(module + "/pom.xml")))
        .toList();
  }

  private void build(String module) throws IOException {
    write(module + "/src/main/Source.java", 2);
    write(module + "/target/current.jar", 3);
  }

  private void write(String name, int second) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, ""), FileTime.fromMillis(second * 1000L));
  }

  private boolean isBuilt(String module) throws IOException, InterruptedException {
    var script = StackTest.HOME.resolve("build/checkout.sh").toString();
    var check = "home=$1 java=java; . \"$0\"; is_built \"$2\"";
    return new ProcessBuilder("bash", "-c", check, script, home.toString(), module)
            .start()
            .waitFor()
        == 0;
  }
}
