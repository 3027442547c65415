package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The producer keeps the bookmark of the relay's consumer. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class RelayBookmarkTest extends InProcessStack {
  @Test
  void newSubscriptionReachesTheProducerWithoutAnyProgress() throws Exception {
    var relay = startRelay();
    awaitBookmark("0");
    awaitJson(producer, "/progress", "'awaited':false");
    shutDown(relay);

    assertThat(
            send(
                consumer,
                "PUT /subscriptions/s",
                "{\"kinds\":[\"*\"],\"webhook\":{\"url\":\"http://127.0.0.1:1/\",\"secrets\":[\"whsec_%s\"]}}"
                    .formatted("A".repeat(32)),
                "Content-Type",
                "application/json"))
        .startsWith("201");
    startRelay();

    awaitBookmark("\\d{13}");
  }

  private void awaitBookmark(String change) {
    await()
        .untilAsserted(() ->
            assertThat(get(producer, "/progress"))
                .containsPattern("\"bookmark\":\"[\\w.]+\\." + change + "\""));
  }
}
