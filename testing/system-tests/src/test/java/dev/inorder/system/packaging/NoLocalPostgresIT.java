package dev.inorder.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.StackTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

@Tag("proof")
@ExtendWith(NeedsEngine.class)
@ResourceLock(StackTest.NETWORK_INTERFACES)
class NoLocalPostgresIT {
  @Test
  void serversRunInAContainerAndSurviveACrash() throws Exception {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            NoLocalPostgresIT.class.getName());
    builder.environment().put("POSTGRES_BIN", "docker");
    var jvm = builder.redirectErrorStream(true).start();
    var output = new String(jvm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(jvm.waitFor()).as(output).isZero();
    assertThat(output).contains("42 on version 17");
  }

  public static void main(String[] arguments) throws SQLException {
    try (var server = PostgresServer.with()) {
      server.query("CREATE TABLE kept AS SELECT 42 AS answer");
      server.crash();
      server.start();
      try (var connection = DriverManager.getConnection(server.url());
          var row = connection.createStatement().executeQuery("SELECT answer FROM kept")) {
        row.next();
        var version = connection.getMetaData().getDatabaseMajorVersion();
        System.out.println(row.getInt(1) + " on version " + version);
      }
    }
  }
}
