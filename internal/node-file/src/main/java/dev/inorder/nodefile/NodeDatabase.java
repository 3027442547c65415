package dev.inorder.nodefile;

import dev.inorder.event.ExactNumber;
import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.SettingsInvalid;
import dev.inorder.storage.postgres.PostgresUrl;
import dev.inorder.storage.service.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The keys {@code database} and {@code database_file}. */
record NodeDatabase(NodeFile file, Settings environment) {
  /** The value of {@code PRODUCER_DB} or {@code CONSUMER_DB}. */
  String of(String service) {
    var value = file.get("database");
    if (file.get("database_file").isPresent()) {
      return withSchema(urlIn(file.get("database_file")), service);
    }
    if (!value.isSet()) {
      var path = file.path().resolveSibling("data").resolve(file.name()).resolve(service + ".db");
      return new DatabaseVariable(environment, service.toUpperCase(Locale.ROOT) + "_DB")
          .orDefault(path.toString())
          .raw();
    }
    return DatabaseVariable.isUrl(value.text())
        ? withSchema(url(value), service)
        : folder(value).resolve(service + ".db").toString();
  }

  private String withSchema(String url, String service) {
    return PostgresUrl.withSchema(
        url, service.equals("producer") ? file.outboxSchema() : file.inboxSchema());
  }

  private String urlIn(ConfigValue key) {
    var path = key.existingPath();
    try {
      var line = new DatabaseVariable(environment, "database").inFile(key.name(), path);
      if (Storage.of(line) instanceof Storage.Server server) {
        return server.url();
      }
    } catch (SettingsInvalid e) {
      throw key.explain(String.valueOf(e.getMessage()));
    }
    throw key.invalid("must hold a PostgreSQL URL; for SQLite, name a folder with database");
  }

  private String url(ConfigValue value) {
    var setting = environment.option("database", value.text());
    try {
      if (Storage.of(setting) instanceof Storage.Server server) {
        return server.url();
      }
    } catch (SettingsInvalid e) {
      if (!String.valueOf(e.getMessage()).startsWith("database is \"")) {
        throw value.explain(String.valueOf(e.getMessage()));
      }
    }
    throw notADatabase(value);
  }

  /** A URL that lacks its scheme or has a mistyped one must not become an empty SQLite database. */
  private static Path folder(ConfigValue value) {
    var text = value.text();
    var folder =
        value
            .findPath()
            .filter(path -> !Files.isRegularFile(path))
            .filter(ignored -> !text.matches("(?is).*([:@=]|\\.(db|sqlite3?)$).*"))
            .filter(path -> !DatabaseVariable.isMistake(text) || Files.exists(path))
            .orElseThrow(() -> notADatabase(value));
    return Files.exists(folder) ? folder : respelled(value).orElse(folder);
  }

  /** Released versions took a name like 1e3 or TRUE for a value, and created 1E+3 or true. */
  private static Optional<Path> respelled(ConfigValue value) {
    var text = value.text();
    return ExactNumber.parse(text)
        .map(Object::toString)
        .or(() ->
            Optional.of(text.toLowerCase(Locale.ROOT))
                .filter(ignored -> text.matches("(?i)true|false")))
        .map(value.file()::resolveSibling)
        .filter(folder -> Files.exists(folder.resolve("producer.db")));
  }

  private static SettingsInvalid notADatabase(ConfigValue value) {
    return value.invalid(
        "must be a URL such as postgres://USER:PASSWORD@HOST/DATABASE, or a folder for SQLite files"
            + value.placeholderAdvice());
  }
}
