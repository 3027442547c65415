package dev.inorder.launcher.stack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.launcher.client.Service;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders that went away before who uses them. */
class LeftoversTest {
  @TempDir Path folder;

  @Test
  void aScratchFolderThatCannotBeDeletedIsNamed() throws IOException {
    var said = new ByteArrayOutputStream();
    var scratch = TempFolder.make("test", new PrintStream(said, true, UTF_8));
    Files.delete(scratch.path());
    scratch.close();
    assertThat(said.toString(UTF_8)).contains("failed to delete " + scratch.path());
  }

  @Test
  void aProgramWithoutItsFolderIsNotStarted() {
    var in = Surroundings.closed(folder, folder.resolve("none"));
    assertThatThrownBy(() -> RunningService.start(Service.RELAY, in, ignored -> {}))
        .isInstanceOf(UncheckedIOException.class)
        .hasMessageContaining("failed to start the ");
  }
}
