package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.check.Backup;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The two services' databases on one engine, with that engine's way to back up and restore. */
public interface Backups extends AutoCloseable {
  static Backups of(Engine engine, Path folder) {
    return switch (engine) {
      case SQLITE -> new OfFiles(folder, new Backup(folder.resolve("backup")));
      case POSTGRES -> new Dumps(PostgresServer.with("fsync=off"));
    };
  }

  /** The value for the service's database setting. */
  String database(Service service);

  /** Backs up both databases while the services run. */
  void take();

  /** Replaces the database of a stopped service with its backup. */
  void restore(Service service);

  /** Deletes the database of a stopped service. */
  void lose(Service service) throws IOException;

  @Override
  default void close() {}

  record OfFiles(Path folder, Backup backup) implements Backups {
    @Override
    public String database(Service service) {
      return file(service).toString();
    }

    @Override
    public void take() {
      assertThat(backup.make(file(Service.PRODUCER), file(Service.CONSUMER)).faults()).isEmpty();
    }

    @Override
    public void restore(Service service) {
      if (service == Service.PRODUCER) {
        backup.restoreProducer(file(service));
      } else {
        backup.restoreConsumer(file(service));
      }
    }

    @Override
    public void lose(Service service) throws IOException {
      for (var suffix : List.of("", "-wal", "-shm", ".lock")) {
        Files.delete(Path.of(file(service) + suffix));
      }
    }

    private Path file(Service service) {
      return folder.resolve(service.word() + ".db");
    }
  }

  /** Each service has a database of its own, and a restore loads its dump into a new one. */
  record Dumps(PostgresServer server) implements Backups {
    public Dumps {
      server.query("CREATE DATABASE producer");
      server.query("CREATE DATABASE consumer");
    }

    @Override
    public String database(Service service) {
      return server.url().replace("/postgres?", "/" + service.word() + "?");
    }

    @Override
    public void take() {
      for (var service : List.of(Service.CONSUMER, Service.PRODUCER)) {
        server.client("pg_dump", dbname(service), "--format=custom", "--file=" + service.word());
      }
    }

    @Override
    public void restore(Service service) {
      lose(service);
      server.client("pg_restore", dbname(service), service.word());
    }

    @Override
    public void lose(Service service) {
      server.query("DROP DATABASE " + service.word() + " WITH (FORCE)");
      server.query("CREATE DATABASE " + service.word());
    }

    @Override
    public void close() {
      server.close();
    }

    private String dbname(Service service) {
      return "--dbname=" + database(service).substring("jdbc:".length());
    }
  }
}
