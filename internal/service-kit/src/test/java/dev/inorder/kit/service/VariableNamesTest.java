package dev.inorder.kit.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.http.EntranceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VariableNamesTest {
  private final List<String> warnings = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "PRODUCER_TOKEN,PRODUCER_TOKENS",
    "producer_tokens,PRODUCER_TOKENS",
    "PRODCUER_TOKENS,PRODUCER_TOKENS",
    "PRODUCER_PROT,PRODUCER_PORT",
    "CONSUMER_SECRET,CONSUMER_SECRETS",
    "RELAY_CONSUMER_SECRETS,RELAY_CONSUMER_SECRET",
    "PRODUCER_RATELIMIT,PRODUCER_RATE_LIMIT"
  })
  void nearMissIsRefusedWithASuggestion(String typed, String meant) {
    var service = meant.substring(0, meant.indexOf('_'));
    assertThatThrownBy(() -> EntranceSettings.read(settings(Map.of(typed, "madeup")), service, 1))
        .hasMessageContainingAll(typed, "did you mean " + meant + "?")
        .hasMessageNotContaining("madeup");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PRODUCER_API_KEY", "producer.ssl.cert", "INORDER_PRODUCER_TOKENS"})
  void unknownVariableWithTheServicesPrefixIsRefused(String typed) {
    assertThatThrownBy(() -> VariableNames.checkService(settings(Map.of(typed, "x")), "PRODUCER"))
        .hasMessageStartingWith(typed + " is not a setting; rename or unset it");
  }

  @Test
  void tokensWithoutTheirServiceAreRefused() {
    var settings = settings(Map.of("INORDER_TOKENS", "x"));
    assertThatThrownBy(() -> VariableNames.checkService(settings, "PRODUCER"))
        .hasMessageStartingWith("INORDER_TOKENS is not a setting");
  }

  @Test
  void nearMissOfALogSettingWarns() {
    VariableNames.checkService(settings(Map.of("LOGLEVEL", "x")), "PRODUCER");
    assertThat(warnings)
        .containsExactly("LOGLEVEL is not a setting and is ignored; did you mean LOG_LEVEL?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PRODUCER_URL",
        "INORDER_TOKEN",
        "RELAY_PRODUCER_TOKEN",
        "CONSUMER_SECRET",
        "PRODUCT_TOKENS",
        "LOGNAME",
        "PRODUCER_SERVICE_HOST",
        "PRODUCER_PORT_8081_TCP_ADDR",
        "_"
      })
  void variableOfAnotherProgramIsIgnored(String name) {
    VariableNames.checkService(settings(Map.of(name, "x")), "PRODUCER");
    assertThat(warnings).isEmpty();
  }

  @Test
  void kubernetesServiceLinkLeavesTheDefaultPort() {
    assertThat(settings(Map.of("PRODUCER_PORT", "tcp://192.0.2.1:80")).port("PRODUCER_PORT", 8081))
        .isEqualTo(8081);
    assertThat(warnings).singleElement().asString().contains("Kubernetes");
  }

  @Test
  void commandLineWarnsOnlyOfItsOwnVariables() {
    VariableNames.checkCommandLine(settings(Map.of("INORDER_TOKENS", "x", "CONSUMER_SECRET", "x")));
    assertThat(warnings).singleElement().asString().endsWith("did you mean INORDER_TOKEN?");
  }

  @Test
  void everyDocumentedVariableIsKnown() throws IOException {
    var name = Pattern.compile("\\b(PRODUCER|CONSUMER|RELAY|LOG)_[A-Z_]+");
    var documented =
        Files.readAllLines(Path.of("../../docs/reference/configuration.md")).stream()
            .filter(line -> line.matches("\\| [A-Z]+_.*"))
            .flatMap(line -> name.matcher(line).results())
            .map(MatchResult::group);
    assertThat(documented).isNotEmpty().isSubsetOf(VariableNames.KNOWN);
  }

  private Settings settings(Map<String, String> environment) {
    return new Settings(environment, warnings::add);
  }
}
