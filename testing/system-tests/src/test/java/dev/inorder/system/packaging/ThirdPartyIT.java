package dev.inorder.system.packaging;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** THIRD-PARTY.md lists what others wrote, and under which licences Inorder may pass it on. */
class ThirdPartyIT {
  private static final Set<String> ACCEPTED =
      Set.of("Apache-2.0", "BSD-2-Clause", "BSD-3-Clause", "EPL-2.0", "Go License", "MIT");
  private static final Pattern ROW =
      Pattern.compile("^\\| \\S+:(\\S+) \\| (\\S+) \\| (.*) \\|$", Pattern.MULTILINE);

  @Test
  void everyLibraryOfAProgramIsListedAndNoOther() throws IOException {
    var libraries =
        Stream.of("producer-service", "consumer-service", "relay-worker", "node", "launcher")
            .flatMap(program -> libraries(program).stream())
            .collect(toSet());
    assertThat(rows().stream().map(row -> row.group(1) + "-" + row.group(2)))
        .as("run `make licences`")
        .containsExactlyInAnyOrderElementsOf(libraries);
  }

  @Test
  void everyLibraryHasALicenceThatIsAccepted() throws IOException {
    assertThat(rows())
        .allSatisfy(row -> assertThat(row.group(3).split(", ")).containsAnyElementsOf(ACCEPTED));
  }

  private static List<MatchResult> rows() throws IOException {
    var page = Files.readString(StackTest.HOME.resolve("THIRD-PARTY.md"));
    return ROW.matcher(page).results().toList();
  }

  private static List<String> libraries(String program) {
    var names = StackTest.HOME.resolve(program).resolve("target/lib").toFile().list();
    return Stream.of(names)
        .filter(name -> name.matches(".*\\.(jar|pom)") && !name.contains("SNAPSHOT"))
        .map(name -> name.substring(0, name.length() - ".jar".length()))
        .toList();
  }
}
