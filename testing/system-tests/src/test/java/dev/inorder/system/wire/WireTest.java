package dev.inorder.system.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A test of faults on the wire. After each of them all is delivered by itself and every table is
 * counted.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class WireTest {
  /** Not static, because subclasses run concurrently. */
  @AutoClose Wire wire;

  @BeforeAll
  void start(@TempDir Path folder) {
    wire = new Wire(folder, databases(), processes());
    wire.start();
  }

  /** The services' database settings; without any, they use SQLite. */
  Map<String, String> databases() {
    return Map.of();
  }

  Service[] processes() {
    return new Service[] {Service.RELAY};
  }

  @BeforeEach
  void forget() {
    wire.producerSide().forget();
    wire.consumerSide().forget();
  }

  @AfterEach
  void allIsDeliveredOnceTheFaultEnds() {
    wire.heal();
    assertThat(wire.producerSide().broken()).isEmpty();
    assertThat(wire.consumerSide().broken()).isEmpty();
  }
}
