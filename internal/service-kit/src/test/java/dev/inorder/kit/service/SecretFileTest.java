package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.http.Tokens;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {
  @TempDir Path folder;
  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - 5);

  @Test
  void aChangeCountsOnceTheFileIsLookedAtAgain() throws Exception {
    var secret = open("a:1");
    Files.writeString(file(), "a:2");
    assertThat(secret.get()).isEqualTo("a:1");
    assertThat(reloaded(secret, "a:2")).isEqualTo("a:2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#", "  # ", "## old: ", "//", "; ", "-- "})
  void commentingOutRevokesEvenTheLastEntry(String comment) throws Exception {
    var secret = open("a:1\na:2");
    assertThat(reloaded(secret, comment + "a:1\na:2")).isEqualTo("a:2");
    assertThat(reloaded(secret, comment + "a:2")).isEqualTo("none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#a:1", "# old: a : 1 (Ann)", "//a:1"})
  void commentingOutRevokesDespiteAnInvalidLine(String line) throws Exception {
    assertThat(reloaded(open("a:1\na:2"), line + "\ntypo\n#a:2\na:2\na:3")).isEqualTo("a:2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16IsRefusedWithItsCause(String charset) throws Exception {
    Files.writeString(file(), "\uFEFF# ours\na:1", Charset.forName(charset));
    assertThatThrownBy(this::open)
        .hasMessage("FILE, line 1 is not valid UTF-8; save the file as UTF-8");
  }

  @Test
  void commentInAnotherCharsetStillRevokes() throws Exception {
    var secret = open("a:1\na:2");
    Files.writeString(file(), "#a:1 Zoë\na:2", ISO_8859_1);
    clock.addAndGet(SecretFile.REST.toNanos());
    assertThat(secret.get()).isEqualTo("a:2");
  }

  @Test
  void bomCommentsQuotesAndSpacesAreAccepted() throws Exception {
    Files.writeString(file(), "\uFEFF a : 1 # Zoë\r\n\r\n\"a:2\",\ta:3,\r");
    assertThat(open().get()).isEqualTo("a:1,a:2,a:3");
  }

  @Test
  void errorNamesTheLineWithoutQuotingIt() {
    assertThatThrownBy(() -> open("# ours\n\na:1\nmadeup"))
        .hasMessage("FILE, line 4: expected a:N");
    assertThatThrownBy(() -> open("#a:1")).hasMessage("FILE has 0 entries; expected a:N");
  }

  @ParameterizedTest
  @ValueSource(strings = {"//0123456789abcdef", "--0123456789abcdef"})
  void tokenThatStartsLikeACommentIsKept(String token) {
    var settings = new Settings(Map.of("T", token));
    assertThat(settings.secret("T", Tokens.ONE, Tokens::token).orElseThrow().get())
        .isEqualTo(token);
  }

  @ParameterizedTest
  @CsvSource({"T,' '", "T,\"\"", "T,#madeup0123456789", "T_FILE,' '", "T_FILE,madeup0123456789"})
  void blankOrMisplacedSecretIsRefusedAndNotShown(String name, String value) {
    assertThatThrownBy(
            () -> new Settings(Map.of(name, value)).secret("T", Tokens.ONE, Tokens::token))
        .hasMessageStartingWith(name + " ")
        .hasMessageNotContaining("madeup");
  }

  private Path file() {
    return folder.resolve("secret");
  }

  private SecretFile<String> open(String text) throws IOException {
    Files.writeString(file(), text);
    return open();
  }

  private SecretFile<String> open() throws IOException {
    var format =
        new SecretFormat<>(
            "FILE",
            "a:N",
            text -> Optional.of(text).filter(it -> it.matches("(a:\\d,?)+")),
            Optional.of("none"));
    return new SecretFile<>(file(), format, clock::get);
  }

  private String reloaded(SecretFile<String> secret, String text) throws IOException {
    Files.writeString(file(), text);
    clock.addAndGet(SecretFile.REST.toNanos());
    return secret.get();
  }
}
