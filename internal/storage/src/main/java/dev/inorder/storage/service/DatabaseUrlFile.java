package dev.inorder.storage.service;

import dev.inorder.kit.service.DatabaseVariable;
import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.Login;
import dev.inorder.storage.postgres.PostgresUrl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** The URL in a file, which is read again for each new connection so that its login can change. */
public final class DatabaseUrlFile {
  private final Path file;
  private final Object lock = new Object();
  private String url;
  private String lastWarning = "";

  private DatabaseUrlFile(Path file, String url) {
    this.file = file;
    this.url = url;
  }

  /** Returns a login that follows the file of a variable such as {@code PRODUCER_DB}, if any. */
  public static Login follow(Settings settings, String variable, Login login) {
    return settings
        .find(variable + "_FILE")
        .filter(ignored -> !settings.has(variable))
        .flatMap(Setting::path)
        .map(file -> follow(file, login))
        .orElse(login);
  }

  /** Returns a login that follows a file, unless that is a pipe or has no PostgreSQL URL. */
  public static Login follow(Path file, Login login) {
    return read(file)
        .map(url -> login.following(new DatabaseUrlFile(file, url)::current))
        .orElse(login);
  }

  private String current() {
    synchronized (lock) {
      var found = read(file);
      if (found.isEmpty()) {
        warn("has no valid PostgreSQL URL; the previous login is used");
      } else if (!PostgresUrl.name(found.get()).equals(PostgresUrl.name(url))) {
        warn("names another server or database, which needs a restart; the previous login is used");
      } else {
        url = found.get();
        lastWarning = "";
      }
      return url;
    }
  }

  private void warn(String warning) {
    if (!warning.equals(lastWarning)) {
      LoggerFactory.getLogger("inorder").warn("{} {}", file, warning);
    }
    lastWarning = warning;
  }

  private static Optional<String> read(Path file) {
    // The start reports the file's faults and warnings in detail.
    var variable = new DatabaseVariable(new Settings(Map.of(), ignored -> {}), "database");
    try {
      return Files.isRegularFile(file)
              && Storage.of(variable.inFile("database", file)) instanceof Storage.Server server
          ? Optional.of(server.url())
          : Optional.empty();
    } catch (SettingsInvalid e) {
      return Optional.empty();
    }
  }
}
