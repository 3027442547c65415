package dev.inorder.producer.store;

import static dev.inorder.producer.Samples.advance;
import static dev.inorder.producer.Samples.event;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.producer.StoreFolder;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users have built on the release's tables, when those become views. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class UsersObjectsMigrationTest {
  private final String place = PostgresServer.newPlace();

  @BeforeEach
  void createReleasedTables() throws SQLException {
    var current = ProducerSchema.POSTGRES;
    open(new Schema(current.applicationId(), current.owner(), current.scripts().subList(0, 1)))
        .close();
    run(
        "INSERT INTO outbox (event_id, flow_id, seq, body, accepted) VALUES ('A1', 'A', 1, '{}', 0), ('B1', 'B', 1, '{}', 1)");
  }

  @Test
  void viewsKeepTheirOptionsAndSeeNewEvents() throws SQLException {
    run(
        "CREATE VIEW \"My backlog?\" WITH (security_barrier) AS SELECT * FROM outbox WHERE outbox.accepted = 0");

    try (var database = open(ProducerSchema.POSTGRES)) {
      StoreFolder.flows(database, InstantSource.system())
          .advance(advance(event("C1", "C", 1, "reserved")));
    }

    assertThat(run("SELECT string_agg(event_id, ' ' ORDER BY event_id) FROM \"My backlog?\""))
        .isEqualTo("A1 C1");
    assertThat(run("SELECT reloptions FROM pg_class WHERE oid = '\"My backlog?\"'::regclass"))
        .isEqualTo("{security_barrier=true}");
  }

  @Test
  void grantsMoveToTheViews() throws SQLException {
    run("GRANT SELECT ON outbox TO pg_monitor; GRANT SELECT (flow_id) ON flow TO PUBLIC");

    open(ProducerSchema.POSTGRES).close();

    assertThat(mayRead("outbox", "accepted")).isTrue();
    assertThat(mayRead("flow", "flow_id")).isTrue();
    assertThat(mayRead("flow", "state")).isFalse();
  }

  @Test
  void rowLevelSecurityIsNotBypassed() throws SQLException {
    run("GRANT SELECT ON outbox TO pg_monitor; ALTER TABLE outbox ENABLE ROW LEVEL SECURITY");

    open(ProducerSchema.POSTGRES).close();

    assertThat(mayRead("outbox", "body")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "MATERIALIZED VIEW my_report AS SELECT accepted FROM outbox",
        "VIEW my_report AS SELECT body FROM outbox GROUP BY position"
      })
  void whatCannotBeKeptIsNamedAndNothingChanges(String object) throws SQLException {
    run("CREATE " + object);

    assertThatThrownBy(() -> open(ProducerSchema.POSTGRES))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("view my_report")
        .hasMessageEndingWith("drop it, start the service, and create it again");
    assertThat(run("SELECT version FROM identity")).isEqualTo("1");
  }

  private boolean mayRead(String view, String column) throws SQLException {
    return run("SELECT has_column_privilege('pg_monitor', '%s', '%s', 'SELECT')"
            .formatted(view, column))
        .equals("t");
  }

  private Database open(Schema schema) {
    return PostgresDatabase.open(place, schema, InstantSource.system(), ignored -> {});
  }

  /** Returns the first value of a query. */
  private String run(String sql) throws SQLException {
    try (var user = DriverManager.getConnection(place);
        var statement = user.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }
}
