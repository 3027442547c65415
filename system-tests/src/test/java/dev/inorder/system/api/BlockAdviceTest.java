package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.inorder.scratch.Engine;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A blocked flow names its cause, and registering is advised only if the definitions differ. */
@ParameterizedClass
@MethodSource("dev.inorder.scratch.Engine#all")
class BlockAdviceTest extends CommandStack {
  private static final String VIOLATION =
      "/payload/n violates the schema: must have a minimum value of 0";

  @Test
  void invalidAppendNamesTheMemberAndIsToBeVoided() throws IOException, SQLException {
    assumeThat(engine).isEqualTo(Engine.POSTGRES);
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

  @Test
  void stricterConsumerNamesItsOwnViolation() throws IOException {
    assertThat(register(consumer, DOOR.replace("minimum: 0", "minimum: 5"))).startsWith("201");
    startRelay();
    run(producer, "advance D door.opened --data={\"n\":1}").ok();

    awaitJson(producer, "/flows/D/explain", "invalid_payload", "stricter");
    assertThat(run(producer, "explain D").ok())
        .contains("/payload/n violates the schema: must have a minimum value of 5")
        .doesNotContainIgnoringCase("register");
  }

  @Test
  void transitionBlockedByAnotherHistoryIsNotBlamedOnTheDefinition() throws IOException {
    var loop = DOOR.replace("opened: open }", "opened: open, knocked: shut }");
    register(producer, loop);
    register(consumer, loop);
    postJson(consumer, "/inbox", event("foreign", "D", 1, "door.knocked", "{}"));
    awaitJson(consumer, "/projection/D", "'last_seq':1");
    startRelay();
    advance("D", "D1", "door.opened", "");
    awaitJson(producer, "/flows/D/explain", "'action':'acknowledge'");
    run(producer, "acknowledge D1 --reason=r").ok();
    advance("D", "D2", "door.closed", "");

    awaitJson(producer, "/flows/D/explain", "invalid_transition", "differs at the consumer");
    assertThat(run(producer, "explain D").ok()).doesNotContainIgnoringCase("register");
  }

  @Test
  void olderDefinitionAtTheConsumerIsToBeRegistered() throws IOException {
    register(producer, NEWER);
    register(consumer, DOOR);
    startRelay();
    advance("D", "D1", "door.opened", ",\"schema\":2");

    awaitJson(producer, "/flows/D/explain", "unsupported_schema", "types register");
  }
}
