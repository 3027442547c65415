package dev.inorder.consumer.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.QueryCost;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Statements;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("proof")
class UnhandledQueryCostTest {
  private static final long EVENTS = 30_000;
  private static final String QUEUE =
      """
      WITH RECURSIVE up (n) AS (SELECT %d UNION ALL SELECT n + 1 FROM up WHERE n < %d)
      INSERT INTO subscription_event (subscription, flow_id, seq, position, ready)
      SELECT 1, 'F' || n, 1, n, 1 FROM up\
      """;
  private static final Subscription WORKERS =
      new Subscription(
          1,
          DefinitionReader.read("stock", "{}"),
          false,
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          Instant.EPOCH);

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void backlogThatOutgrewTheStatisticsIsNotReadWhole(Engine engine, @TempDir Path folder)
      throws SQLException {
    var place =
        engine == Engine.SQLITE
            ? folder.resolve("consumer.db").toString()
            : PostgresServer.newPlace();
    new SqlStores(engine, place).database().close();
    try (var cost = new QueryCost(engine, place)) {
      var tx = new Statements(cost.connection(), Dialect.valueOf(engine.name()));
      tx.runScript(QUEUE.formatted(1, EVENTS + 5));
      tx.change("DELETE FROM subscription_event WHERE position <= ?", EVENTS);
      cost.analyze("subscription_event");
      tx.runScript(QUEUE.formatted(EVENTS + 6, 2 * EVENTS));
      if (engine == Engine.POSTGRES) {
        tx.change(
            "INSERT INTO subscription_bound (subscription, version, position) VALUES (1, 1, ?)",
            EVENTS + 1);
      }

      Runnable list =
          () ->
              assertThat(SqlUnhandled.list(tx, List.of(WORKERS), Instant.now()))
                  .hasSize(UnhandledFeed.LIMIT);
      assertThat(cost.of(list)).isBetween(1L, EVENTS / 2);
    }
  }
}
