package dev.inorder.producer.feed.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes to the tables that the service refuses, each with the statement that undoes it. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TuningTest {
  private record Refused(String change, String cause) {}

  private static final List<Refused> REFUSED =
      List.of(
          new Refused("ALTER TABLE outbox_pending SET UNLOGGED", "is unlogged"),
          new Refused(
              "ALTER TABLE feed_run ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
              "row-level security"),
          new Refused(
              "ALTER TABLE acknowledged DISABLE TRIGGER USER", "acknowledged_wake is disabled"),
          new Refused(
              "ALTER TABLE outbox_log ENABLE REPLICA TRIGGER outbox_delete",
              "outbox_delete is disabled"),
          new Refused("ALTER SEQUENCE outbox_position_seq INCREMENT -1", "must count upwards"),
          new Refused(
              "ALTER SEQUENCE outbox_position_seq MAXVALUE 1000 CYCLE", "must count upwards"),
          new Refused(
              "REVOKE ALL ON outbox_position_seq, redelivery_position_seq FROM CURRENT_USER",
              "the owner of the triggers lacks privileges"),
          new Refused("ALTER SEQUENCE outbox_position_seq CACHE 10001", "at most 10000"),
          new Refused("ALTER TABLE feed_run DROP CONSTRAINT feed_run_pkey", "(first_number)"),
          new Refused(
              "ALTER TABLE feed_run DROP CONSTRAINT feed_run_position_is_once", "(first_position)"),
          new Refused(
              "ALTER TABLE outbox_log DROP CONSTRAINT outbox_event_is_once CASCADE", "(event_id)"),
          new Refused(
              "CREATE COLLATION lax (provider = icu, locale = 'und-u-ks-level2', deterministic = false);"
                  + " ALTER TABLE dispatch_turn ALTER flow_id TYPE text COLLATE lax",
              "treats different IDs as equal"));

  private final String owner = "owner_" + UUID.randomUUID().toString().replace("-", "");
  private final String superuserUrl = PostgresServer.newPlace();
  private String url = superuserUrl;

  /** A superuser is exempt from row-level security. */
  @BeforeEach
  void connectAsAnOwner() throws SQLException {
    execute("CREATE ROLE %1$s LOGIN; CREATE SCHEMA AUTHORIZATION %1$s".formatted(owner));
    url = url.replaceFirst("user=.*", "user=" + owner);
  }

  @Test
  void startIsRefusedUntilTheStatementInTheMessageIsRun() throws SQLException {
    open().close();
    for (var each : REFUSED) {
      execute(each.change);

      var message =
          assertThatThrownBy(this::open, each.change)
              .hasMessageContaining(each.cause)
              .actual()
              .getMessage();

      execute(remedy(String.valueOf(message)));
    }
    open().close();
  }

  @Test
  void runningServiceIsNotReadyAndWritesNothingUntilTheChangeIsUndone() throws SQLException {
    try (var database = open()) {
      execute("ALTER TABLE outbox_pending SET UNLOGGED");

      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> database.fault().orElse("").contains("is unlogged"));
      assertThatThrownBy(() -> database.write(ignored -> true)).hasMessageContaining("SET LOGGED");

      execute(remedy(database.fault().orElseThrow()));
      await().until(() -> database.fault().isEmpty());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"FORCE ROW LEVEL SECURITY", "OWNER TO CURRENT_USER"})
  void rowLevelSecurityForTheTriggersOwnerIsRefusedAlthoughTheServiceIsExempt(String change)
      throws SQLException {
    open().close();
    url = superuserUrl.replaceFirst("currentSchema=.*", "currentSchema=" + owner);
    execute("ALTER TABLE outbox_log ENABLE ROW LEVEL SECURITY");
    open().close();

    execute("ALTER TABLE outbox_log " + change);

    assertThatThrownBy(this::open).hasMessageContaining("row-level security");
  }

  private static String remedy(String message) {
    return message.substring(message.indexOf("; run ") + "; run ".length());
  }

  private Database open() {
    return PostgresDatabase.open(
        url, ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {});
  }

  private void execute(String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
