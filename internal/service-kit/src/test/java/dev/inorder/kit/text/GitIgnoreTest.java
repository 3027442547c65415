package dev.inorder.kit.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitIgnoreTest {
  @Test
  void keepsTheUsersLinesAndAddsEachFileOnce(@TempDir Path folder) throws IOException {
    var list = Files.writeString(folder.resolve(".gitignore"), "/target");

    for (var name : List.of("consumer.db", "consumer.db", "consumer.db.orders", "[a]*.db")) {
      GitIgnore.add(folder.resolve(name));
    }

    assertThat(list).hasContent("/target\n/consumer.db*\n/\\[a]\\*.db*\n");
  }
}
