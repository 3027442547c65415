package dev.inorder.producer.relay;

import static java.util.Comparator.comparingInt;
import static java.util.function.BinaryOperator.minBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import dev.inorder.producer.relay.postgres.PostgresDispatchFixture;
import dev.inorder.producer.relay.sqlite.LocalDispatchFixture;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Runs {@link DispatchSimulation} on both implementations. {@code -Dinorder.seeds} sets the number
 * of seeds and {@code -Dinorder.seed} the first one.
 */
@Tag("proof")
class DispatchPropertyTest {
  @Test
  void everyFlowIsHandedOutInOrderAndEverythingIsDeliveredInTheEnd() {
    check(LocalDispatchFixture::new, TestSize.of(500, 100));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void twoPostgresInstancesHaveTheSameProperties() {
    check(PostgresDispatchFixture::new, TestSize.of(16, 4));
  }

  /** Reports each violated property once, with its shortest trace. */
  private static void check(Supplier<DispatchFixture> fixtures, int defaultSeeds) {
    long first = Long.getLong("inorder.seed", 1);
    long end = first + Integer.getInteger("inorder.seeds", defaultSeeds);
    Map<String, String> violations = new TreeMap<>();
    for (long seed = first; seed < end; seed++) {
      try (var fixture = fixtures.get()) {
        new DispatchSimulation(fixture, seed)
            .run()
            .forEach((property, trace) ->
                violations.merge(property, trace, minBy(comparingInt(String::length))));
      }
    }
    assertThat(violations.keySet()).as(() -> String.join("\n\n", violations.values())).isEmpty();
  }
}
