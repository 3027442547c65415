package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** SQL appends are not checked against the JSON Schema, so the rest must cope with a violation. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class UnvalidatedAppendTest extends InProcessStack {
  UnvalidatedAppendTest() {
    engine = Engine.POSTGRES;
  }

  @Test
  void invalidPayloadBlocksItsFlowUntilItIsVoided() throws IOException, SQLException {
    try (var connection = DriverManager.getConnection(jdbcUrl("PRODUCER_DB"));
        var statement = connection.createStatement()) {
      statement.execute(
          "SELECT append('D', 'door.opened', '{\"n\":-1}', 'bad'), append('D', 'door.closed')");
    }
    assertThat(register(consumer, DOOR)).startsWith("201");
    startRelay();
    awaitJson(consumer, "/projection/D", "'progress':'blocked'");
    assertCheckPasses();

    assertThat(act(consumer, "/inbox/bad/void", "")).startsWith("200");

    awaitJson(consumer, "/projection/D", "'last_seq':2", "'state':'shut'");
    assertCheckPasses();
  }

  @Test
  void onlyARestoredProducerTakesAnInvalidPayloadBack() throws SQLException {
    var batch =
        "{'advances':[{'flow_id':'D','event_id':'bad','kind':'door.opened','payload':{'n':-1}}]}";
    assertThat(postJson(producer, "/flows/advance?recovered=true", batch))
        .contains("violates the schema");

    shutDown(producer);
    update(jdbcUrl("PRODUCER_DB"), "UPDATE epoch SET incarnation = 'another database'");
    producer = keep(Served.producer(folder, 1000, settings));

    assertThat(postJson(producer, "/flows/advance", batch)).contains("violates the schema");
    assertThat(postJson(producer, "/flows/advance?recovered=true", batch)).contains("committed");
  }
}
