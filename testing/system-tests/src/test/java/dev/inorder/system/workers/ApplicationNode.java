package dev.inorder.system.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.handlers.HandledTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/**
 * The node {@code app} on PostgreSQL, which reads its own events and those of the node {@code
 * other} on SQLite. Both have the free stream {@code job}. The role {@code app} has the documented
 * grants, and the role {@code appender} only the one for {@code append}.
 */
final class ApplicationNode implements AutoCloseable {
  private static final String GRANTS =
      """
      CREATE ROLE app LOGIN; CREATE SCHEMA app AUTHORIZATION app; GRANT USAGE ON SCHEMA outbox, inbox TO app;
      GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated, outbox.read_flow, outbox.read_events, outbox.erase,
        inbox.take, inbox.fail, inbox.subscribe TO app;
      CREATE ROLE appender LOGIN; GRANT USAGE ON SCHEMA outbox TO appender; GRANT EXECUTE ON FUNCTION outbox.append TO appender;
      SET ROLE app;
      """;

  final PostgresServer server = PostgresServer.with("fsync=off");
  final String appUrl = server.url().replace("user=inorder", "user=app");
  final ServedNode other;
  final ServedNode app;

  ApplicationNode(Path folder) throws IOException {
    other = ServedNode.start(folder, "other", "", InstantSource.system());
    var file =
        """
        database: "%s"
        upstreams: { app: { from: beginning }, other: { url: "%s", from: beginning } }
        """
            .formatted(server.url(), other.producer().url());
    app = ServedNode.start(folder, "app", file, InstantSource.system());
    for (var node : List.of(other, app)) {
      assertThat(node.producer().put("/flow-types/job", "{\"type\":\"job\"}").status())
          .isEqualTo(201);
    }
    server.query(GRANTS + HandledTable.CREATE);
  }

  void backUp() {
    server.client("pg_dump", "--format=custom", "--file=dump");
    server.query("CREATE DATABASE backup");
    server.client("pg_restore", "--dbname=" + uriOf("backup"), "dump");
  }

  /** Ends all sessions, and replaces the database under the running node. */
  void restore() {
    server.client(
        "psql",
        "--dbname=" + uriOf("template1"),
        "--set=ON_ERROR_STOP=on",
        "--command=DROP DATABASE postgres WITH (FORCE)",
        "--command=ALTER DATABASE backup RENAME TO postgres");
  }

  private String uriOf(String database) {
    return server.url().replace("jdbc:", "").replace("/postgres?", "/" + database + "?");
  }

  @Override
  public void close() {
    app.close();
    other.close();
    server.close();
  }
}
