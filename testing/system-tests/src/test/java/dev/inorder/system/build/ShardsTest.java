package dev.inorder.system.build;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No test can drop out of both {@code mvn verify} and the shards. */
class ShardsTest {
  private static final Pattern ANNOTATION =
      Pattern.compile(
          "(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|ArchTest)\\b");

  @Test
  void everyTestClassHasAShard() throws Exception {
    assertThat(shard("--classes"))
        .hasSizeGreaterThan(300)
        .filteredOn(line -> line.startsWith("none "))
        .as("the classes that match no pattern in testing/shards.txt")
        .isEmpty();
  }

  @Test
  void everyPatternHasAClass() throws Exception {
    var classes = shard("--classes");
    var name = "";
    for (var line : Files.readAllLines(StackTest.HOME.resolve("testing/shards.txt"))) {
      var words = List.of(line.strip().split(" +", -1));
      name = words.getFirst().equals("shard") ? words.get(1) : name;
      if (words.getFirst().equals("classes")) {
        for (var pattern : words.subList(1, words.size())) {
          var entry = "%s .*/inorder/%s\\.java".formatted(name, pattern.replace("*", ".*"));
          assertThat(classes.stream().filter(Pattern.compile(entry).asMatchPredicate()))
              .as("the classes of %s in the shard %s", pattern, name)
              .isNotEmpty();
        }
      }
    }
  }

  /** Screenshots are taken by {@code make screenshots}, and assert nothing. */
  @Test
  void everyClassWithTestsHasANameThatMavenRuns() throws Exception {
    var roots =
        shard("--classes").stream()
            .map(line -> line.replaceFirst("\\S+ (.*/src/test/java)/.*", "$1"))
            .distinct();
    for (var root : roots.map(StackTest.HOME::resolve).toList()) {
      for (var file : filesIn(root)) {
        var text = Files.readString(file);
        if (ANNOTATION.matcher(text).find()
            && !text.matches("(?s).*\n(public )?(abstract class|interface) .*")) {
          assertThat(file.toString()).matches(".*(Test|IT|Screenshots)\\.java");
        }
      }
    }
  }

  @Test
  void orderHasEveryShardOnce() throws Exception {
    assertThat(shard("--order"))
        .doesNotHaveDuplicates()
        .containsExactlyInAnyOrderElementsOf(shard("--list"));
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static List<String> shard(String option) throws Exception {
    var script = StackTest.HOME.resolve("build/shard").toString();
    var process = new ProcessBuilder(script, option).redirectErrorStream(true).start();
    var lines = process.inputReader().lines().toList();
    assertThat(process.waitFor()).as("%s", lines).isZero();
    return lines;
  }
}
