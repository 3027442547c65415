package dev.inorder.libraries.embedded;

import dev.inorder.fixtures.PostgresServer;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An application's new database, whose owner is no superuser. */
record Database(String name) {
  static final String FLOW_TYPE = "type: parcel";

  /** It has everything that needs care in a URL or in a node's file. */
  static final String PASSWORD = "a&b=c%20 +${";

  static Database create() {
    var database = new Database("app_" + UUID.randomUUID().toString().substring(0, 8));
    PostgresServer.shared().query("CREATE ROLE %s LOGIN".formatted(database.name));
    PostgresServer.shared().query("CREATE DATABASE %s OWNER %<s".formatted(database.name));
    database
        .jdbc()
        .execute(
            "CREATE TABLE handled (n serial, flow_id text, seq bigint, note text); CREATE TABLE pause ()");
    return database;
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:%d/%s".formatted(PostgresServer.shared().port(), name);
  }

  List<String> properties() {
    return List.of(
        "--spring.datasource.url=" + url(),
        "--spring.datasource.username=" + name,
        "--spring.datasource.password=" + PASSWORD,
        "--spring.datasource.hikari.maximum-pool-size=3",
        "--spring.main.banner-mode=off");
  }

  DataSource source() {
    return new DriverManagerDataSource(url(), name, "");
  }

  JdbcTemplate jdbc() {
    return new JdbcTemplate(source());
  }

  List<String> rows(String sql) {
    return jdbc().query(sql, (row, number) -> row.getString(1));
  }

  List<String> handled() {
    return rows("SELECT flow_id || ' ' || note FROM handled ORDER BY flow_id, n");
  }

  static void eventually(ThrowingRunnable assertion) {
    Awaitility.await().pollInSameThread().dontCatchUncaughtExceptions().untilAsserted(assertion);
  }
}
