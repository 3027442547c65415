package dev.inorder.system.wire;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledIf;

/** The same faults, with both services on PostgreSQL. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class PostgresWireIT extends WireIT {
  /** A small run omits the faults that the proxy answers itself: no database sees them. */
  @Override
  List<WireFault> faults() {
    return TestSize.of(
        super.faults(),
        List.of(
            WireFault.REQUEST_CUT,
            WireFault.ANSWER_LOST,
            WireFault.ANSWER_CUT,
            WireFault.DOUBLED_AND_ANSWERED_FIRST,
            WireFault.DOUBLED_AND_ANSWERED_LAST));
  }

  @Override
  Map<String, String> databases() {
    return Map.of(
        "PRODUCER_DB", PostgresServer.newPlace(), "CONSUMER_DB", PostgresServer.newPlace());
  }
}
