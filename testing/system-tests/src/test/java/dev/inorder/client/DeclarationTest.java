package dev.inorder.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.postgresql.ds.PGSimpleDataSource;

/** A worker's renewals against the consumer's functions, without a minute between them. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class DeclarationTest {
  private final PGSimpleDataSource connections = new PGSimpleDataSource();

  @Test
  void renewalRemovesAnExpiredKind() throws Exception {
    var url = PostgresServer.newPlace();
    PostgresDatabase.open(
            url, Pools.UNSHARED, ConsumerSchema.POSTGRES, InstantSource.system(), ignored -> {})
        .close();
    connections.setUrl(url);
    var schema = execute("SELECT current_schema()");
    var transactions = new JdbcTransactions(connections);
    var log = new WorkerLog("s", new Worker.Listener() {}, WorkerLog.DEFAULT);
    var builder = Worker.builder(connections, "s", (connection, event) -> {}).schema(schema);
    builder.subscribe(List.of("a.plain"), Worker.From.NOW).declare();
    builder.subscribe(List.of("a.old"), Worker.From.NOW).removeUnusedKinds().declare();
    var declaration =
        new Declaration(new SchemaName(schema), "s", List.of("a.new"), "now")
            .renewedEvery(Duration.ZERO);
    declaration.runIfDue(transactions, log);
    declaration.runIfDue(transactions, log);

    execute(
        "UPDATE subscription SET claims = (SELECT jsonb_object_agg(key, value::bigint - 360000) FROM jsonb_each_text(claims))");
    declaration.runIfDue(transactions, log);
    assertThat(execute("SELECT definition FROM subscription"))
        .contains("a.plain", "a.new")
        .doesNotContain("a.old");
  }

  private String execute(String sql) throws SQLException {
    try (var connection = connections.getConnection();
        var statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }
}
