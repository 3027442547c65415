package dev.inorder.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class RelayTelemetryTest {

  /** As a broker that can be written to, and not read from. */
  @Test
  void aSideFailsUntilItAnswersWhomItFailed() {
    var telemetry = new RelayTelemetry(new KitTelemetry(() -> {}, Optional.empty()));
    var writer = telemetry.listener();
    var reader = telemetry.listener();
    reader.accept(new RelayEvent.Failed(Peer.BROKER, "no such group", Duration.ZERO));
    writer.accept(new RelayEvent.Answered(Peer.BROKER));
    assertThat(telemetry.notReady()).contains("request to the broker failed: no such group");
    reader.accept(new RelayEvent.Answered(Peer.BROKER));
    assertThat(telemetry.notReady()).isEmpty();
  }

  @Test
  void crashingLoopMakesTheRelayNotReady() {
    var telemetry = new RelayTelemetry(new KitTelemetry(() -> {}, Optional.empty()));
    try (var ignored =
        telemetry.loop(
            "relay",
            () -> {
              throw new NoClassDefFoundError();
            })) {
      Awaitility.await().until(() -> telemetry.notReady().isPresent());
      assertThat(telemetry.notReady().orElseThrow()).contains("NoClassDefFoundError");
    }
  }
}
