package dev.inorder.launcher.database;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.kit.service.Setting;
import dev.inorder.launcher.client.NodeOption;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.files.Links;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./inorder migrate}. */
public @Command(
    header = "Migrate a SQLite database to PostgreSQL.",
    description = {
      "Copy all data from a SQLite file to a PostgreSQL database. Stop the service first. If the"
          + " migration is interrupted, run it again to resume. On success the file is renamed, so"
          + " that no service opens it by mistake.",
      "Beside a node's file, or with a folder, move the producer and the consumer with all its sources into the node's schemas.",
      "Exit code 1 if the migration did not complete."
    },
    footer = {
      "",
      "Example: ./inorder migrate --from data/producer.db --to 'jdbc:postgresql://host/orders?user=me'"
    }) final class MigrateCommand implements Callable<Integer> {
  /** Where a SQLite file says whose it is. */
  private static final int APPLICATION_ID_AT = 68;

  private static final Map<Integer, Service> SERVICES =
      Map.of(0x494E4F50, Service.PRODUCER, 0x494E4F43, Service.CONSUMER);

  @Option(
      names = "--from",
      paramLabel = "FILE|FOLDER",
      description = "The SQLite file, or a node's data folder. Default: the node's.")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "URL",
      description =
          "An empty PostgreSQL database, as postgres://... or jdbc:postgresql://... Default: the database in the node's file.")
  private Optional<String> to = Optional.empty();

  @Mixin private NodeOption node = new NodeOption();

  @Override
  public Integer call() throws InterruptedException {
    var url = target().url();
    if (from.isPresent() && !Files.isDirectory(from.get())) {
      return migrate(from.get(), url);
    }
    var producer = file(Service.PRODUCER);
    var consumer = file(Service.CONSUMER);
    // Fails before anything is moved.
    var _ = List.of(service(producer), service(consumer));
    int code = migrate(producer, PostgresUrl.withSchema(url, node.schema(Service.PRODUCER)));
    if (code == 0) {
      code = migrate(consumer, PostgresUrl.withSchema(url, node.schema(Service.CONSUMER)));
    }
    if (code == 0 && to.isPresent()) {
      System.out.println(
          "Set database in the node's file to the URL of --to, then start the node.");
    }
    return code;
  }

  private Storage.Server target() {
    // The service prints the warnings.
    return to.map(url -> Storage.of(new Setting("--to", url, ignored -> {})))
        .or(() -> ofNode(Service.PRODUCER))
        .filter(Storage.Server.class::isInstance)
        .map(Storage.Server.class::cast)
        .orElseThrow(
            () -> wrongUse("--to must be a URL such as jdbc:postgresql://... or postgres://..."));
  }

  /**
   * The node's file may name the new database already. Its old files are then at their default
   * path.
   */
  private Path file(Service service) {
    var name = service.word() + ".db";
    return from.map(folder -> folder.resolve(name))
        .or(() -> ofNode(service).filter(Storage.LocalFile.class::isInstance).map(Databases::file))
        .or(() ->
            node.file()
                .map(file -> file.path().resolveSibling("data").resolve(file.name()).resolve(name)))
        .orElseThrow(() ->
            wrongUse(
                "specify the SQLite file with --from FILE, or a node's file with --node FILE"));
  }

  private Optional<Storage> ofNode(Service service) {
    var variable = service.prefix() + "DB";
    return node.file()
        .map(file -> Storage.of(file.variables().only(List.of(variable)), variable, ""));
  }

  private static int migrate(Path file, String url) throws InterruptedException {
    var jar = service(file).jar(Service.home());

    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var program =
        new ProcessBuilder(java, "-jar", jar.toString(), "--migrate", file.toString(), url);
    try {
      return program.inheritIO().start().waitFor();
    } catch (IOException e) {
      throw new CommandFailed(ExitCode.BROKEN, "failed to run " + jar + ": " + e.getMessage());
    }
  }

  /** It may have been brought before, and have another name since. */
  private static Service service(Path file) {
    return owner(file)
        .or(() -> owner(Path.of(Links.follow(file) + ".moved")))
        .orElseThrow(() -> wrongUse(file + " is not an Inorder database"));
  }

  private static Optional<Service> owner(Path file) {
    try (var header = new RandomAccessFile(file.toFile(), "r")) {
      header.seek(APPLICATION_ID_AT);
      return Optional.ofNullable(SERVICES.get(header.readInt()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
