package dev.inorder.launcher.database;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.check.ServiceCheck;
import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.client.NodeOption;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.service.Storage.LocalFile;
import dev.inorder.storage.service.Storage.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where the two databases are. */
final class Databases {
  @Option(
      names = "--producer-db",
      paramLabel = "FILE|URL",
      description =
          "The producer's database. Default: $PRODUCER_DB, $PRODUCER_DB_FILE, the node's file, then data/producer.db.")
  private Optional<String> producer = Optional.empty();

  @Option(
      names = "--consumer-db",
      paramLabel = "FILE|URL",
      description =
          "The consumer's database. Default: $CONSUMER_DB, $CONSUMER_DB_FILE, the node's file, then data/consumer.db.")
  private Optional<String> consumer = Optional.empty();

  @Mixin private NodeOption node = new NodeOption();

  /** Each is resolved once, so that its warnings are printed once. */
  private final Map<Service, Storage> resolved = new EnumMap<>(Service.class);

  /** The file of the node that the command is run for, if there is one. */
  Optional<NodeFile> nodeFile() {
    return node.file();
  }

  /** What a suggested command needs in order to reach the same node. */
  String nodeOption() {
    return nodeFile()
        .map(file -> " --node " + Printable.shellQuoted(file.path().toString()))
        .orElse("");
  }

  Storage producer() {
    return present(Service.PRODUCER);
  }

  Storage consumer() {
    return present(Service.CONSUMER);
  }

  /**
   * The database, unless it is at its default path and missing, as where only the other service
   * runs.
   */
  Optional<Storage> find(Service service) {
    boolean isAbsent =
        !isGiven(service)
            && node.file().isEmpty()
            && !new DatabaseVariable(new Settings(System.getenv()), service.prefix() + "DB").isSet()
            && storage(service) instanceof LocalFile(var path)
            && !Files.exists(path);
    return isAbsent ? Optional.empty() : Optional.of(present(service));
  }

  boolean isGiven(Service service) {
    return (service == Service.PRODUCER ? producer : consumer).isPresent();
  }

  /** A node has no relay. Its file says nothing about a producer that an option names. */
  ServiceCheck.Relay relay() {
    var otherwise = !isGiven(Service.PRODUCER) && node.file().isPresent() ? "off" : "on";
    return new Settings(System.getenv())
            .get("PRODUCER_RELAY", otherwise)
            .text()
            .equalsIgnoreCase("off")
        ? ServiceCheck.Relay.OFF
        : ServiceCheck.Relay.UNKNOWN;
  }

  /** The file where a service's is or was. */
  Path file(Service service) {
    return file(storage(service));
  }

  /**
   * The file of a database.
   *
   * @throws CommandFailed if it is on a server
   */
  static Path file(Storage storage) {
    return switch (storage) {
      case LocalFile(var path) -> path;
      case Server ignored ->
          throw wrongUse(
              storage
                  + " is a PostgreSQL database; use PostgreSQL's own backup tools (see docs/operate/backup.md#on-postgresql)");
    };
  }

  private Storage storage(Service service) {
    return resolved.computeIfAbsent(service, this::resolve);
  }

  private Storage resolve(Service service) {
    var option = service == Service.PRODUCER ? producer : consumer;
    var variable = service.prefix() + "DB";
    var settings =
        node.file()
            .filter(ignored -> option.isEmpty())
            .map(file -> file.variables().only(List.of(variable)))
            .orElseGet(() -> new Settings(System.getenv()));
    return Storage.of(
        option
            .map(given -> settings.option("--" + service.word() + "-db", given))
            .orElseGet(() ->
                new DatabaseVariable(settings, variable).read("data/" + service.word() + ".db")));
  }

  private Storage present(Service service) {
    var storage = storage(service);
    if (storage instanceof LocalFile(var path) && !Files.isRegularFile(path)) {
      throw wrongUse(
          "%s %s; specify the database with --%s-db FILE"
              .formatted(
                  path, Files.exists(path) ? "is not a file" : "does not exist", service.word()));
    }
    return storage;
  }

  /** Both, to be shown: they may be others than those that are served. */
  @Override
  public String toString() {
    return storage(Service.PRODUCER) + " and " + storage(Service.CONSUMER);
  }
}
