package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proof")
class SqliteTwoConsumersTest extends TwoConsumersContract {
  SqliteTwoConsumersTest() {
    engine = Engine.SQLITE;
  }

  @Test
  void copyOfTheConsumersFilesIsRefused() throws IOException {
    startRelay();
    commitAndAwait("A", consumer);
    var id = id(consumer);
    shutDown(consumer);
    var copies = Files.createDirectory(folder.resolve("copy"));
    for (var name : List.of("CONSUMER_DB", "CONSUMER_DB.lock")) {
      Files.copy(folder.resolve(name), copies.resolve(name));
    }
    consumer = restarted(consumer, firstDatabase());
    assertThat(id(consumer)).isEqualTo(id);

    assertCopyIsRefused(consumerOn(copies.resolve("CONSUMER_DB").toString()));
  }
}
