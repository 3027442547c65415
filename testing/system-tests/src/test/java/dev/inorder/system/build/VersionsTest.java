package dev.inorder.system.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The build has one version, and releases are named by their numbers. */
class VersionsTest {
  private static final Pattern RELEASE_COMMIT = Pattern.compile("92487ad|44a1ced|5c62a61|adf0ffb");

  /** A released migration cannot be edited, and the test rejects a commit in any later one. */
  private static final Pattern RELEASED_MIGRATION =
      Pattern.compile(".*/(01[78]-accounting|019-reader-copies)\\.sql");

  private static final Pattern PAGE_OR_PRODUCT =
      Pattern.compile(".*\\.md|(.*/)?src/(?!test/).*|observability/.*|inorder");

  /** These folders have generated files, or the files of earlier releases. */
  private static final Set<String> SKIPPED =
      Set.of(".git", "target", "node_modules", "released", "data", "__pycache__");

  @Test
  void everyFileHasTheVersionOfTheParentPom() throws Exception {
    var script =
        new ProcessBuilder(StackTest.HOME.resolve("build/set-version").toString(), "--check")
            .redirectErrorStream(true)
            .start();

    assertThat(new String(script.getInputStream().readAllBytes(), UTF_8)).isEmpty();
    assertThat(script.waitFor()).isZero();
  }

  @Test
  void onlyTheCompatibilityPageNamesAReleaseCommit() throws IOException {
    var names =
        files(StackTest.HOME)
            .map(file -> StackTest.HOME.relativize(file).toString())
            .filter(PAGE_OR_PRODUCT.asMatchPredicate())
            .filter(RELEASED_MIGRATION.asMatchPredicate().negate())
            .filter(name -> !name.equals("docs/deploy/compatibility.md"))
            .toList();
    List<String> offenders = new ArrayList<>();
    for (var name : names) {
      if (RELEASE_COMMIT
          .matcher(Files.readString(StackTest.HOME.resolve(name), ISO_8859_1))
          .find()) {
        offenders.add(name);
      }
    }

    assertThat(names).contains("CHANGELOG.md", "node/src/main/java/dev/inorder/node/Node.java");
    assertThat(offenders).as("files that name a release by its commit").isEmpty();
  }

  private static Stream<Path> files(Path path) {
    var names = path.toFile().list();
    return names == null
        ? Stream.of(path)
        : Stream.of(names)
            .filter(name -> !SKIPPED.contains(name))
            .flatMap(name -> files(path.resolve(name)));
  }
}
