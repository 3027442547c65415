package dev.inorder.kit.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
  private enum Color {
    RED,
    DARK_BLUE
  }

  @Test
  void whatIsUnsetOrEmptyTakesItsDefault() {
    for (var settings : new Settings[] {new Settings(Map.of()), with("")}) {
      assertThat(settings.host("NAME", "127.0.0.1")).isEqualTo("127.0.0.1");
      assertThat(settings.port("NAME", 8081)).isEqualTo(8081);
      assertThat(settings.integer("NAME", 5, 1, 9)).isEqualTo(5);
      assertThat(settings.file("NAME", "data/a.db")).isEqualTo(Path.of("data/a.db"));
      assertThat(settings.url("NAME", "http://a:1")).isEqualTo(URI.create("http://a:1"));
      assertThat(settings.choice("NAME", Color.RED)).isEqualTo(Color.RED);
      assertThat(settings.numbers("NAME", Set.of(1), Set.of(1, 2))).containsExactly(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "localhost", "::1", "[::1]", "a-b.example", "my_host"})
  void aHostIsANameOrAnAddress(String host) {
    assertThat(with(host).host("NAME", "x")).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "http://a", "a/b", "a\nb", "é"})
  void anotherHostIsRefused(String host) {
    assertRefused(host, "a host name or an address", () -> with(host).host("NAME", "x"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1", "65535"})
  void aPortIsANumberOfSixteenBits(String port) {
    assertThat(with(port).port("NAME", 1)).isEqualTo(Integer.parseInt(port));
  }

  @ParameterizedTest
  @ValueSource(strings = {"65536", "-1", "80a", "8 0", "+80", "0x50", "99999999999", "٨"})
  void anotherPortIsRefused(String port) {
    assertRefused(port, "an integer from 0 to 65535", () -> with(port).port("NAME", 1));
  }

  @Test
  void anIntegerIsWithinItsBounds() {
    assertThat(with("1").integer("NAME", 5, 1, 9)).isEqualTo(1);
    assertThat(with("9").integer("NAME", 5, 1, 9)).isEqualTo(9);
    for (var value : new String[] {"0", "10", "abc", "1.0"}) {
      assertRefused(value, "an integer from 1 to 9", () -> with(value).integer("NAME", 5, 1, 9));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.db", "/var/lib/a.db", "../a b/c.db", "file.db"})
  void aFileIsAPath(String file) {
    assertThat(with(file).file("NAME", "x")).isEqualTo(Path.of(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {":memory:", "a.db?mode=ro", "a\nb", "a\0b", "file:a.db?vfs=x"})
  void aFileThatSqliteWouldTakeForSomethingElseIsRefused(String file) {
    assertRefused(
        file, "a file path without ? or control characters", () -> with(file).file("NAME", "x"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://localhost:8081",
        "https://a.example/",
        "http://[::1]:1",
        "http://a",
        "http://my_host:1"
      })
  void aServiceIsAUrlOfAHostAlone(String url) {
    assertThat(with(url).url("NAME", "http://x")).isEqualTo(URI.create(url));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:8081",
        "ftp://a",
        "http://",
        "http:///a",
        "http://a/b?c",
        "http://a?b",
        "http://a#b",
        "http://a:99999",
        "http://a b",
        "//a",
        "a"
      })
  void anotherUrlIsRefused(String url) {
    assertRefused(
        url,
        "an http or https URL without credentials or query, of at most 300 characters",
        () -> with(url).url("NAME", "http://x"));
  }

  @Test
  void aChoiceIsOneOfItsWords() {
    assertThat(with("dark_blue").choice("NAME", Color.RED)).isEqualTo(Color.DARK_BLUE);
    assertThat(with("DARK_Blue").choice("NAME", Color.RED)).isEqualTo(Color.DARK_BLUE);
    for (var word : new String[] {"green", "dark-blue"}) {
      assertRefused(word, "one of red, dark_blue", () -> with(word).choice("NAME", Color.RED));
    }
  }

  @Test
  void numbersAreSomeOfThoseAllowed() {
    assertThat(with("2, 1").numbers("NAME", Set.of(1), Set.of(1, 2))).containsExactly(1, 2);
    assertThat(with("2,2").numbers("NAME", Set.of(1), Set.of(1, 2))).containsExactly(2);
    for (var numbers : new String[] {"3", "1,3", "1,", ",1", "1;2", "one"}) {
      assertRefused(
          numbers,
          "a comma-separated list of numbers from [1, 2]",
          () -> with(numbers).numbers("NAME", Set.of(1), Set.of(1, 2)));
    }
  }

  @Test
  void theRefusalIsOneLine() {
    assertThatThrownBy(() -> with("a\nb").host("NAME", "x"))
        .hasMessage("NAME is \"a\\u000ab\"; it must be a host name or an address");
  }

  private static Settings with(String value) {
    return new Settings(Map.of("NAME", value));
  }

  private static void assertRefused(String value, String rule, ThrowingCallable read) {
    assertThatThrownBy(read)
        .isInstanceOf(SettingsInvalid.class)
        .hasMessage("NAME is \"" + Printable.escape(value) + "\"; it must be " + rule);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%s ", " %s", "%s\r", "%s\n", "\"%s\"\r", "'%s'", "“%s”", "\uFEFF%s\u00a0"})
  void paddingAndQuotesAreIgnored(String form) {
    assertThat(with(form.formatted("80")).port("NAME", 1)).isEqualTo(80);
    assertThat(with(form.formatted("")).port("NAME", 1)).isEqualTo(1);
    assertThat(with(form.formatted("a")).host("NAME", "x")).isEqualTo("a");
    assertThat(with(form.formatted("red")).choice("NAME", Color.DARK_BLUE)).isEqualTo(Color.RED);
    assertThat(with(form.formatted("HTTP://a")).url("NAME", "")).hasToString("http://a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://u:madeup@a",
        "http://madeup@a",
        "http://u:a@/madeup@a",
        "http://a?key=a@madeup",
        "http://u:madeup?a=@a",
        "read:madeup0123456789",
        "whsec_madeup",
        "-----BEGIN PRIVATE KEY-----\nmadeup"
      })
  void rejectedValueIsShownWithoutItsSecret(String value) {
    assertThatThrownBy(() -> with(value).url("NAME", ""))
        .hasMessageContaining("***")
        .hasMessageNotContaining("madeup");
    assertThatThrownBy(() -> with(value).authorities("NAME"))
        .hasMessageContaining("***")
        .hasMessageNotContaining("madeup");
  }
}
