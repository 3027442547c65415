package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.FreePort;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The console of programs with tokens: a browser asks for one, and it decides what can be done. */
class GuardedConsoleIT extends BrowserTest {
  private static final String READER = "reader-0123456789abcdef";
  private static final String RELAY = "relay-0123456789abcdef";
  private static final String OPERATOR = "operator-0123456789abcdef";
  private static final String TOKENS =
      "read:" + READER + ",relay:" + RELAY + ",operate:" + OPERATOR;

  private static final String ADVANCE =
      """
      (() => {
        const request = new XMLHttpRequest();
        request.open('POST', 'api/producer/flows/A/advance', false);
        request.setRequestHeader('Content-Type', 'application/json');
        request.send('{}');
        return request.status;
      })()\
      """;

  @Override
  Map<String, String> settings() {
    return Map.of(
        "PRODUCER_TOKENS", TOKENS,
        "CONSUMER_TOKENS", TOKENS,
        "RELAY_PRODUCER_TOKEN", RELAY,
        "RELAY_CONSUMER_TOKEN", RELAY);
  }

  @Test
  void whoeverMayReadSeesEverythingAndChangesNothing() {
    var relay = stack.client(Service.RELAY).url();
    // As somebody does who fills in the two fields.
    browser.open(
        "http://anna:%s@%s/console/api/producer/flows/A".formatted(READER, relay.getAuthority()));
    open("");
    eventually(
        () -> assertThat(browser.text("#empty")).contains("No events have been committed yet"));
    assertThat(browser.number(ADVANCE)).isEqualTo(403);
    awaitText("header", "read-only token");

    var webhook =
        "{\"webhook\":{\"url\":\"http://127.0.0.1:%d/\",\"secrets\":[\"whsec_%s\"]}}"
            .formatted(FreePort.find(), "A".repeat(32));
    var operator =
        new Client(
            consumer().url(),
            Optional.empty(),
            new ObjectMapper(),
            request -> request.setRequestProperty("Authorization", "Bearer " + OPERATOR));
    assertThat(operator.put("/subscriptions/mail", webhook).status()).isEqualTo(201);
    awaitText("#subscription-rows", "mail");
    assertThat(browser.has("#subscription-rows button")).isFalse();
  }
}
