package dev.inorder.scratch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** PgBouncer in transaction mode, in front of a server. */
public final class PgBouncer implements AutoCloseable {
  private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

  private final int port = FreePort.find();
  private final Process process;

  /** Starts it with more settings, as in {@code pgbouncer.ini}. */
  public PgBouncer(PostgresServer server, String... settings) throws IOException {
    var file = server.folder().resolve("pgbouncer.ini");
    var user = PostgresServer.isRoot() ? "user = postgres\n" : "";
    var defaults =
        """
        [databases]
        postgres = host=127.0.0.1 port=%d user=inorder
        [pgbouncer]
        listen_addr = 127.0.0.1
        listen_port = %d
        unix_socket_dir =
        auth_type = any
        pool_mode = transaction
        server_round_robin = 1
        """
            .formatted(server.port(), port);
    Files.writeString(file, defaults + user + String.join("\n", settings));
    process =
        new ProcessBuilder(PROGRAM.toString(), file.toString()).redirectErrorStream(true).start();
    var log = process.inputReader();
    if (log.lines().noneMatch(line -> line.contains("process up"))) {
      throw new IllegalStateException("PgBouncer did not start with " + Files.readString(file));
    }
    Thread.ofPlatform().daemon().start(() -> log.lines().forEach(_ -> {}));
  }

  /** Whether its tests can run. In CI they always run, and fail without it. */
  public static boolean isInstalled() {
    if (Files.isExecutable(PROGRAM)) {
      return PostgresServer.isInstalled();
    }
    Prerequisite.reportMissing("PgBouncer (apt-get install pgbouncer)");
    return false;
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:%d/postgres?user=inorder".formatted(port);
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
