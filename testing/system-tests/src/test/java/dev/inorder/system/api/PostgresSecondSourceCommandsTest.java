package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresSecondSourceCommandsTest extends SecondSourceCommandsContract {
  PostgresSecondSourceCommandsTest() {
    engine = Engine.POSTGRES;
  }

  @Test
  void subscriptionsNameASourceThatTheirLagLeavesOut() throws IOException, SQLException {
    deliverFromTheSecond();
    send(consumer, "PUT /subscriptions/stock", "{}", "Content-Type", JSON);
    var source = sourceOf(second);
    var schema = jdbcUrl("CONSUMER_DB").replaceFirst(".*=", "") + "_" + source.replace('-', '_');
    try (var connection = DriverManager.getConnection(jdbcUrl("CONSUMER_DB"));
        var statement = connection.createStatement()) {
      statement.execute("ALTER TABLE " + schema + ".effect RENAME TO hidden");
    }

    assertThat(run(producer, "subscriptions").ok()).contains("source " + source + " is unusable");
  }
}
