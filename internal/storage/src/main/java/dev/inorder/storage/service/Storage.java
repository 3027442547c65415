package dev.inorder.storage.service;

import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.sqlite.files.Links;
import java.nio.file.Path;

/** Where a service keeps a database. */
public sealed interface Storage {

  /**
   * What a text names: the URL of a PostgreSQL database, or a file.
   *
   * @throws SettingsInvalid if it is neither
   */
  static Storage of(String text) {
    return of(new Setting("the database", text, ignored -> {}));
  }

  /** A PostgreSQL URL, or the path of a SQLite file. */
  static Storage of(Setting setting) {
    if (DatabaseUrl.matches(setting.text())) {
      setting.refuseLiteralDatabase(Path.of(""));
      return new Server(DatabaseUrl.toJdbc(setting));
    }
    return new LocalFile(
        setting
            .databasePath(Path.of(""))
            .orElseThrow(
                () -> setting.invalid("a file path, postgres://... or jdbc:postgresql://...")));
  }

  /** Reads a service's database variable. */
  static Storage of(Settings settings, String name, String otherwise) {
    var setting = new DatabaseVariable(settings, name).read(otherwise);
    var storage = of(setting);
    if (storage instanceof LocalFile(var path) && !Settings.isPlain(path)) {
      throw setting.invalid(Settings.FILE_RULE + ", or postgres://...");
    }
    return storage;
  }

  /**
   * The place of another database of the service, named after this one and after what it is for.
   */
  Storage beside(String name);

  /** What an operator removes to be rid of this database, and of nothing else. */
  String describe();

  /** The same place. If it is on a server, it and those beside it get their connections there. */
  default Storage sharing(Pools pools) {
    return this instanceof Server server ? new Server(server.url(), pools) : this;
  }

  /** In a file of SQLite's that the service has for itself. */
  record LocalFile(Path path) implements Storage {
    @Override
    public Storage beside(String name) {
      return new LocalFile(Links.beside(path, name));
    }

    @Override
    public String describe() {
      return "the file %s with its -wal, -shm and .lock".formatted(path);
    }

    @Override
    public String toString() {
      return path.toString();
    }
  }

  /**
   * In a schema on a PostgreSQL server, for any number of services.
   *
   * @param url as its driver takes it; without {@code currentSchema} it is that of the user, or
   *     {@code public}
   */
  record Server(String url, Pools pools) implements Storage {
    public Server(String url) {
      this(url, Pools.UNSHARED);
    }

    @Override
    public Storage beside(String name) {
      return new Server(PostgresUrl.beside(url, name), pools);
    }

    @Override
    public String describe() {
      return "%s in %s"
          .formatted(
              PostgresUrl.schema(url).map("the schema "::concat).orElse("Inorder's schema"), this);
    }

    @Override
    public String toString() {
      return PostgresUrl.name(url);
    }
  }
}
