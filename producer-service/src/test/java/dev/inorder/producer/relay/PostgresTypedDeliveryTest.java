package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.producer.RunningProducer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresTypedDeliveryTest extends TypedDeliveryContract {
  PostgresTypedDeliveryTest(@TempDir Path folder) throws IOException {
    super(Engine.POSTGRES, folder);
  }

  @Test
  void theCapabilityIsSharedBetweenInstances() {
    append("t1", "");
    try (var other = RunningProducer.in(folder, settings)) {
      assertThat(claimed(other)).isEmpty();
      progress("", CAPABLE);
      assertThat(claimed(other)).containsExactly("t1");
    }
  }
}
