package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresBlockAdviceTest extends BlockAdviceContract {
  PostgresBlockAdviceTest() {
    engine = Engine.POSTGRES;
  }

  @Test
  void invalidAppendNamesTheMemberAndIsToBeVoided() throws IOException, SQLException {
    try (var connection = DriverManager.getConnection(jdbcUrl("PRODUCER_DB"));
        var statement = connection.createStatement()) {
      statement.execute("SELECT append('D', 'door.opened', '{\"n\":-1}', 'bad')");
    }
    startRelay();
    awaitJson(producer, "/flows/D/explain", "unknown_kind", "types register");

    assertThat(register(consumer, DOOR)).startsWith("201");
    awaitJson(producer, "/flows/D/explain", "invalid_payload", VIOLATION, "void bad");
    for (var command : List.of("explain D", "flow D", "flow", "projection", "projection D")) {
      assertThat(run(producer, command).ok())
          .contains(VIOLATION)
          .doesNotContainIgnoringCase("register");
    }
  }
}
