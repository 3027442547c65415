package dev.inorder.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may ask a program, as its environment says it. */
class EntranceSettingsTest {
  private static final String SECRET = "0123456789abcdef";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"", "127.0.0.1", "127.8.9.1", "::1", "[::1]", "localhost"})
  void withoutTokensOnlyThisMachineMayAsk(String host) {
    assertThat(read(Map.of("RELAY_HOST", host)).tokens()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1"})
  void anythingWiderNeedsTokensOrSomethingElseThatGuardsIt(String host) {
    assertThatThrownBy(() -> read(Map.of("RELAY_HOST", host)))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContainingAll(
            "RELAY_HOST is \"" + host, "RELAY_TOKENS", "RELAY_GUARDED=elsewhere")
        .message()
        .hasLineCount(1);
    assertThat(read(Map.of("RELAY_HOST", host, "RELAY_TOKENS", "read:" + SECRET)).tokens())
        .isPresent();
    assertThat(read(Map.of("RELAY_HOST", host, "RELAY_GUARDED", "elsewhere")).host())
        .isEqualTo(host);
  }

  @Test
  void aHostThatNobodyKnowsIsNamed() {
    assertThatThrownBy(() -> read(Map.of("RELAY_HOST", "nowhere.invalid")))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContainingAll("RELAY_HOST is \"nowhere.invalid\"", "an address of this machine");
  }

  @Test
  void tokensMayAlsoComeFromAFileAndNotFromBoth() throws Exception {
    var file = Files.writeString(folder.resolve("tokens"), "read:" + SECRET + "\n").toString();
    assertThat(read(Map.of("RELAY_TOKENS_FILE", file)).tokens()).isPresent();
    assertThatThrownBy(
            () -> read(Map.of("RELAY_TOKENS_FILE", file, "RELAY_TOKENS", "read:" + SECRET)))
        .hasMessage("RELAY_TOKENS and RELAY_TOKENS_FILE are both set; set only one of them");
  }

  @Test
  void whatIsWrongIsNamedAndNeverShown() throws Exception {
    var wrong = "reader:" + SECRET;
    var file = Files.writeString(folder.resolve("tokens"), wrong).toString();
    for (var given : Map.of("RELAY_TOKENS", wrong, "RELAY_TOKENS_FILE", file).entrySet()) {
      assertThatThrownBy(() -> read(Map.of(given.getKey(), given.getValue())))
          .isInstanceOf(SettingsInvalid.class)
          .hasMessageContainingAll(given.getKey(), "role:token")
          .message()
          .doesNotContain(SECRET);
    }
    assertThatThrownBy(() -> read(Map.of("RELAY_TOKENS_FILE", folder + "/none")))
        .hasMessageContaining("/none");
  }

  @Test
  void howOftenOneAddressMayAskIsLimitedOnlyWhereThatIsSet() {
    assertThat(read(Map.of()).limit()).isEmpty();
    assertThat(read(Map.of("RELAY_RATE_LIMIT", "20")).limit()).hasValue(20);
    for (var wrong : List.of("0", "-1", "1.5", "1000001")) {
      assertThatThrownBy(() -> read(Map.of("RELAY_RATE_LIMIT", wrong)))
          .hasMessage("RELAY_RATE_LIMIT is \"%s\"; it must be an integer from 1 to 1000000", wrong);
    }
  }

  private static Entrance read(Map<String, String> environment) {
    return EntranceSettings.read(new Settings(environment), "RELAY", 80);
  }
}
