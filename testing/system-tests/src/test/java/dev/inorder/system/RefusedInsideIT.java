package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database that refuses one of the writes of a step, from inside. */
@Processes({})
@Tag("proof")
class RefusedInsideIT extends StackTest {
  private final Step step = Step.of("A", AMOUNT).getFirst();

  @Test
  void aFlowDoesNotMoveWithoutItsEvent() throws Exception {
    stack.start(Service.PRODUCER);
    producer();
    change(
        stack.database(Service.PRODUCER),
        "CREATE TRIGGER refuse BEFORE INSERT ON outbox BEGIN SELECT RAISE(ABORT, 'no'); END");

    var refused = advance(step);
    assertThat(refused.status()).isEqualTo(500);
    assertThat(refused.body().path("code").asText()).isEqualTo("internal");
    assertThat(producerTables().count("flow")).isZero();
    assertThat(producerTables().count("outbox")).isZero();
    assertThat(producer().get("/flows/A").status()).isEqualTo(404);

    change(stack.database(Service.PRODUCER), "DROP TRIGGER refuse");
    assertThat(advance(step).status()).isEqualTo(201);
    assertThat(producerTables().rows("SELECT flow_id, seq FROM flow")).containsExactly("A 1");
    assertThat(producerTables().rows("SELECT event_id FROM outbox")).containsExactly("A1");
  }

  @Test
  void aProjectionDoesNotMoveWithoutItsEffect() throws Exception {
    stack.start(Service.CONSUMER);
    consumer();
    change(
        stack.database(Service.CONSUMER),
        "CREATE TRIGGER refuse BEFORE INSERT ON effect BEGIN SELECT RAISE(ABORT, 'no'); END");

    assertThat(consumer().post("/inbox", step.event()).status()).isEqualTo(202);
    var refused = consumer().post("/projection/A/apply", "{}");
    assertThat(refused.status()).isEqualTo(500);
    assertThat(refused.body().path("code").asText()).isEqualTo("internal");
    assertThat(consumer().get("/inbox/A1").body().path("state").asText()).isEqualTo("pending");
    assertThat(consumer().get("/projection/A").body().path("last_seq").asInt()).isZero();
    assertThat(consumerTables().rows("SELECT event_id, state FROM inbox"))
        .containsExactly("A1 pending");
    assertThat(consumerTables().count("projection")).isZero();
    assertThat(consumerTables().count("effect")).isZero();

    change(stack.database(Service.CONSUMER), "DROP TRIGGER refuse");
    await().until(() -> consumerTables().count("effect") == 1);
    assertThat(consumerTables().rows("SELECT event_id, state FROM inbox"))
        .containsExactly("A1 applied");
    assertThat(consumerTables().rows("SELECT flow_id, last_seq, held FROM projection"))
        .containsExactly("A 1 3");
  }

  private static void change(Path database, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }
}
