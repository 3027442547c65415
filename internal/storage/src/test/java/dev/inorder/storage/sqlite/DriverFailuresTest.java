package dev.inorder.storage.sqlite;

import static dev.inorder.storage.sqlite.RefusingDriver.refusing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Rows;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.sqlite.DatabaseFile.Soundness;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the driver declares that it may refuse, though it was never seen to. */
class DriverFailuresTest {

  private Connection connection;

  @BeforeEach
  void connect() throws SQLException {
    connection = DriverManager.getConnection("jdbc:sqlite::memory:");
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void aConnectionThatDoesNotCloseIsTold() {
    assertThatThrownBy(() -> Connections.close(refusing(connection, "close")))
        .isInstanceOf(SqlFailure.class)
        .hasStackTraceContaining("close is refused");
  }

  @Test
  void rowsThatDoNotCloseAreTold() throws SQLException {
    var statement = refusing(connection, "close").prepareStatement("SELECT 1 WHERE 0");
    assertThatThrownBy(() -> new Rows<>("note.db", statement, row -> row.text(1)))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("note.db cannot be read");
  }

  @Test
  void aStatementThatFailsAndDoesNotCloseTellsBoth() {
    var statements = new Statements(refusing(connection, "executeUpdate", "close"), Dialect.SQLITE);
    assertThatThrownBy(() -> statements.run("BEGIN"))
        .isInstanceOf(SqlFailure.class)
        .hasStackTraceContaining("executeUpdate is refused")
        .hasStackTraceContaining("close is refused");
  }

  @Test
  void aLookThatCannotBeInterruptedGoesOnToTheEnd() {
    var said =
        Soundness.look(
            refusing(connection, "cancel"),
            interrupt ->
                assertThatThrownBy(interrupt::run).hasStackTraceContaining("cancel is refused"));
    assertThat(said).isEqualTo("ok");
  }
}
