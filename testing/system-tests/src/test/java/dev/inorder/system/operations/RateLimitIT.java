package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.PatientClient;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two services that answer each address twice a second, which is less than a relay asks. */
@Processes(Service.RELAY)
class RateLimitIT extends StackTest {
  private static final int FLOWS = 3;

  @Override
  public Surroundings surroundings() {
    return super.surroundings()
        .with(Map.of("PRODUCER_RATE_LIMIT", "2", "CONSUMER_RATE_LIMIT", "2"));
  }

  @Tag("proof")
  @Test
  void whatIsRefusedIsSentAgainAndNothingIsLost() {
    stack.startAll();
    var client = new PatientClient(this::producer);
    for (int flow = 0; flow < FLOWS; flow++) {
      client.advance("A" + flow);
    }
    assertThat(client.answers()).contains("429 too_many_requests");
    // Pairing takes one of the two requests per second, so delivery alone needs about 25 seconds.
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> producerTables().count("flow WHERE applied = 3") == FLOWS);
    assertThat(log)
        .anyMatch(
            line -> line.startsWith("relay") && line.contains("at most 2 requests per second"));
    assertThat(faults(client.told())).isEmpty();
  }
}
