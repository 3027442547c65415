package dev.inorder.storage.service;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.operations.ServiceProcess;
import dev.inorder.kit.operations.StandardOutput;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.postgres.schema.Transfer;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.storage.sqlite.files.Links;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Brings all databases of a service from files to a server. One that was broken off goes on where
 * it was when it is run again.
 */
public record Migration(Schema ofFile, Schema ofServer) {
  private static final String LISTS_NAMES =
      "SELECT 1 FROM sqlite_schema WHERE name = 'named_source'";
  private static final String NAMES = "SELECT name FROM named_source ORDER BY name";

  /**
   * Does what the arguments of a program say, {@code --migrate FILE URL}, and ends the process:
   * with 0 where all is on the server.
   */
  public void runAndExit(String service, List<String> arguments) {
    ServiceProcess.escapeUncaughtExceptions();
    StandardOutput.exit(service, run(service, arguments));
  }

  private int run(String service, List<String> arguments) {
    if (arguments.size() != 3
        || !arguments.getFirst().equals("--migrate")
        || !DatabaseUrl.matches(argument("URL", arguments.get(2)).text())) {
      System.err.println("usage: %s [--migrate FILE jdbc:postgresql://...]".formatted(service));
      return ServiceProcess.WRONG_SETTINGS;
    }
    try {
      var from = argument("FILE", arguments.get(1));
      run(
          new Storage.LocalFile(from.path().orElseThrow(() -> from.invalid("a path"))),
          new Storage.Server(DatabaseUrl.toJdbc(argument("URL", arguments.get(2)))),
          line -> System.out.println(Printable.escape(line)));
      return 0;
    } catch (DatabaseUnusable | SettingsInvalid e) {
      System.err.println(Printable.message(service + ": " + e.getMessage()));
      return e instanceof SettingsInvalid
          ? ServiceProcess.WRONG_SETTINGS
          : ServiceProcess.CANNOT_SERVE;
    }
  }

  private static Setting argument(String name, String value) {
    return new Setting(name, value, warning -> System.err.println(Printable.escape(warning)));
  }

  /**
   * Brings a database, and those beside it.
   *
   * @param told what is done, in lines for people
   * @throws DatabaseUnusable if a program serves the file, or either side cannot be used; what was
   *     brought stays
   */
  public void run(Storage.LocalFile from, Storage.Server to, Consumer<String> told) {
    // A symbolic link stays, and then leads a service to the lock file and the renamed database.
    var target = Links.follow(from.path());
    var moved = Path.of(target + ".moved");
    if (!Files.exists(from.path())) {
      if (!Files.exists(moved)) {
        throw new DatabaseUnusable(from + " does not exist");
      }
      told.accept(from + " was already migrated");
      return;
    }
    var clock = InstantSource.system();
    try (var file = SqliteDatabase.open(from.path(), ofFile, clock, ignored -> {})) {
      requireKnownTables(file, from);
      try (var server = PostgresDatabase.openToFill(to.url(), ofServer, file.identity(), clock)) {
        var place = new Storage.Server(server.place());
        for (var other :
            Stream.concat(file.others().stream(), namedSources(file).stream()).toList()) {
          run((Storage.LocalFile) from.beside(other), (Storage.Server) place.beside(other), told);
        }
        told.accept("migrating %s to %s".formatted(from, to));
        fill(server, file, told);
      }
    }
    DatabaseUnusable.ifFails(from + " cannot be renamed", () -> Files.move(target, moved));
    told.accept("migration complete; the SQLite file was renamed to %s".formatted(moved));
  }

  /** After a rollback, the file has tables and columns that this release would leave behind. */
  private void requireKnownTables(SqliteDatabase file, Storage.LocalFile from) {
    int applied = file.read(Compatibility::read).applied();
    if (applied > ofFile.version()) {
      throw new DatabaseUnusable(
          "%s has schema version %d, but this version can copy only up to %d; migrate with the newer version"
              .formatted(from, applied, ofFile.version()));
    }
  }

  private static List<String> namedSources(SqliteDatabase file) {
    return file.read(
        view -> view.exists(LISTS_NAMES) ? view.list(NAMES, row -> row.text(1)) : List.of());
  }

  private void carryOver(OldestRelease oldest, PostgresDatabase server) {
    server.write(tx -> {
      oldest.record(tx, ofServer);
      return true;
    });
  }

  /**
   * What was served between two attempts has other rows by now, also among those that were brought.
   */
  private void fill(PostgresDatabase server, SqliteDatabase file, Consumer<String> told) {
    boolean wasServed = server.opening() != file.openings() - 1;
    if (!server.isWhole()) {
      server.fillFrom(file.openings());
      var beginning = wasServed ? Transfer.Beginning.ANEW : Transfer.Beginning.GO_ON;
      new Transfer(file, server, beginning, told).copy(ofServer);
      file.read(Compatibility::read).oldest().ifPresent(oldest -> carryOver(oldest, server));
      server.markWhole();
    } else if (wasServed) {
      throw new DatabaseUnusable(
          "a service used the SQLite file after it was migrated, and those changes would be lost;"
              + " migrate it to an empty database");
    } else {
      server.fillFrom(file.openings());
    }
  }
}
