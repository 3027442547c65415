package dev.inorder.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What can be seen of docker-compose.yml without an engine. */
class ComposeFileTest {
  private static final Pattern HANDED_ON = Pattern.compile("(?m)^ +([A-Z_]+):( \\$\\{\\1:.*)?$");
  private static final Pattern NAMED = Pattern.compile("`([A-Z_]+)`");

  @Test
  void composeHandsOnWhatThePageOfTheConfigurationSays() throws IOException {
    var page = Files.readString(StackTest.HOME.resolve("docs/reference/configuration.md"));
    var list = page.split("Compose hands these variables on: ", 2)[1].split("\\.\\n", 2)[0];
    var file = Files.readString(StackTest.HOME.resolve("docker-compose.yml"));
    assertThat(names(HANDED_ON, file))
        .contains("RELAY_KAFKA_PROPERTIES")
        .filteredOn(name -> !name.equals("RELAY_ROAD"))
        .containsExactlyInAnyOrderElementsOf(names(NAMED, list));
  }

  @Test
  void relayRoadReachesTheRelaySoThatItIsRefused() throws IOException {
    var file = Files.readString(StackTest.HOME.resolve("docker-compose.yml"));
    assertThat(names(HANDED_ON, file)).contains("RELAY_ROAD");
  }

  private static List<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }
}
