package dev.inorder.launcher.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.terminal.Table.Column;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextTest {
  @Test
  void controlAndBidiCharactersAreEscaped() {
    assertThat(Colours.printable("订\033[2J\233" + Character.toString(0x202e)))
        .isEqualTo("订\\u001b[2J\\u009b\\u202e");
  }

  @Test
  void colouredWordsSurviveEscaping() {
    var word = Colours.ANSI.word("blocked");
    assertThat(Colours.printable(word + "\033[32mapplied\033[0m"))
        .isEqualTo("\033[31mblocked\033[0m\\u001b[32mapplied\\u001b[0m");
  }

  @ParameterizedTest
  @ValueSource(strings = {"A1", "auth0|x", "it's a", "$HOME", "~", "*", "a\t'\\b"})
  void quotedArgumentReachesTheCommandUnchanged(String text) throws Exception {
    var shell =
        new ProcessBuilder("bash", "-c", "printf %s " + Printable.shellQuoted(text)).start();
    assertThat(shell.getInputStream()).asString(UTF_8).isEqualTo(text);
  }

  @Test
  void shorteningKeepsCharactersWhole() {
    assertThat(Text.shortened("😀".repeat(20), 11)).isEqualTo("😀😀…😀😀");
  }

  @Test
  void tableAlignsWideCharactersAndOmitsUnusedColumns() {
    var row = ExactJson.MAPPER.createObjectNode().put("flow", "订单-7").put("state", "new");
    var table = new Table(Column.id("flow"), Column.optional("type"), Column.text("state"));
    assertThat(table.add(List.of(row)).lines(new Terminal(false, 80, false)))
        .containsExactly("flow    state", "订单-7  new");
  }
}
