package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The files and the request of docs/deploy/network.md, on free ports. */
class ManualTest extends Network {
  private static final Pattern FILE =
      Pattern.compile("```yaml\n# (\\w+)\\.yaml\nname: \\1\nports: \\d+\n([^`]*)```");
  private static final Pattern CURL = Pattern.compile("curl --json '(.*)' 'localhost:9010(.*)'");

  @Test
  void bothServicesHandleTheOrderAndAFourthGetsTheHistory() throws Exception {
    var manual = Files.readString(Path.of("../docs/deploy/network.md"));
    var files = FILE.matcher(manual).results().toList();
    assertThat(files).hasSize(4).allMatch(file -> file.group().lines().count() - 2 < 10);
    var orders = node(Engine.SQLITE, files.getFirst().group(1));
    Files.copy(
        Path.of("../flows/order.yaml"),
        Files.createDirectory(orders.folder.resolve("flows")).resolve("order.yaml"));
    List<TestNode> readers = new ArrayList<>();
    for (var file : files.subList(1, 3)) {
      readers.add(start(file, orders));
    }
    orders.start(files.getFirst().group(2));
    eventually(() -> assertThat(orders.producer("/readers").path("items")).hasSize(2));

    var curl = CURL.matcher(manual).results().findFirst().orElseThrow();
    assertThat(
            orders.producer("POST", curl.group(2), curl.group(1)).json().path("reached").asText())
        .isEqualTo("applied");

    readers.add(start(files.getLast(), orders));
    for (var reader : readers) {
      eventually(() -> assertThat(reader.handled("orders", "order:1")).containsExactly("o1-1"));
    }
  }

  private TestNode start(MatchResult file, TestNode orders) throws Exception {
    return node(Engine.SQLITE, file.group(1))
        .start(file.group(2).replace("9010", Integer.toString(orders.port)));
  }
}
