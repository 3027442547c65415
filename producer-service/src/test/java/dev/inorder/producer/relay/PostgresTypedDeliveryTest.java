package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.producer.RunningProducer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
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

  /** The previous release moves the cursor past the flows that it holds, and keeps no turn. */
  @Test
  void eventsThatThePreviousReleaseHeldAreSent() throws SQLException {
    append("t1", "");
    try (var other = RunningProducer.in(folder, settings);
        var connection = DriverManager.getConnection(settings.get("PRODUCER_DB"));
        var statement = connection.createStatement()) {
      assertThat(claimed(other)).containsExactly("t1");
      var passed =
          "UPDATE dispatch_state SET leases = '{}', written_by = pg_current_xact_id()::xid";
      statement.execute("DELETE FROM dispatch_lease; " + passed);
      assertThat(claimed(other)).isEmpty();

      statement.execute(passed + ", holds_typed = true");

      assertThat(claimed(other)).containsExactly("t1");
    }
  }
}
