package dev.inorder.kit.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries that a file of tokens or secrets no longer has. */
class SecretRemovalTest {
  private static final Optional<String> OF_A_LIST = Optional.of("none");

  private final AtomicLong clock = new AtomicLong();
  private final Path file;

  SecretRemovalTest(@TempDir Path folder) {
    file = folder.resolve("secret");
  }

  @Test
  void emptiedOrDeletedFileRevokesEveryEntry() throws IOException {
    var secret = open("a:1", OF_A_LIST);
    assertThat(rewritten(secret, "")).isEqualTo("none");
    assertThat(rewritten(secret, "a:3")).isEqualTo("a:3");
    Files.delete(file);
    assertThat(reloaded(secret)).isEqualTo("none");
  }

  @Test
  void removalRevokesDespiteAnInvalidLine() throws IOException {
    assertThat(rewritten(open("a:1\na:2", OF_A_LIST), "typo\na:2\na:3")).isEqualTo("a:2");
  }

  @Test
  void failureToReadRevokesNothing() throws IOException {
    var secret = open("a:1", OF_A_LIST);
    Files.delete(file);
    Files.createDirectory(file);
    assertThat(reloaded(secret)).isEqualTo("a:1");
  }

  @Test
  void singleEntryIsUsedUntilItIsReplaced() throws IOException {
    var secret = open("a:1", Optional.empty());
    assertThat(rewritten(secret, "")).isEqualTo("a:1");
    assertThat(rewritten(secret, "a:2")).isEqualTo("a:2");
  }

  private SecretFile<String> open(String text, Optional<String> none) throws IOException {
    Files.writeString(file, text);
    var format =
        new SecretFormat<>(
            "FILE", "a:N", all -> Optional.of(all).filter(it -> it.matches("(a:\\d,?)+")), none);
    return new SecretFile<>(file, format, clock::get);
  }

  private String rewritten(SecretFile<String> secret, String text) throws IOException {
    Files.writeString(file, text);
    return reloaded(secret);
  }

  private String reloaded(SecretFile<String> secret) {
    clock.addAndGet(SecretFile.REST.toNanos());
    return secret.get();
  }
}
