package dev.inorder.storage.postgres;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.jdbcurlresolver.PgServiceConfParser;

/** What the JDBC driver makes of a URL. */
public final class DriverUrls {
  /**
   * These log a malformed URL with its password. A logger keeps its level only while referenced.
   */
  private static final List<Logger> PARSER_LOGS =
      List.of(
          Logger.getLogger("org.postgresql.Driver"),
          Logger.getLogger("org.postgresql.util.PGPropertyUtil"),
          Logger.getLogger(PgServiceConfParser.class.getName()));

  static {
    PARSER_LOGS.forEach(log -> log.setLevel(Level.OFF));
  }

  private DriverUrls() {}

  /** The value of every property that the driver has, or nothing if it rejects the URL. */
  public static Optional<Map<String, String>> parse(String url) {
    return parse(url, new Properties());
  }

  private static Optional<Map<String, String>> parse(String url, Properties given) {
    try {
      var properties = DriverManager.getDriver(url).getPropertyInfo(url, given);
      return Optional.of(
          Stream.of(properties)
              .collect(
                  Collectors.toMap(
                      property -> property.name,
                      property -> Objects.requireNonNullElse(property.value, ""))));
    } catch (SQLException | RuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * The {@code host}, {@code port}, {@code dbname} and {@code user} that a service connects to,
   * with commas between several, or nothing if the driver rejects the URL.
   */
  public static Optional<Map<String, String>> target(String text) {
    var url = new PostgresUrl(text);
    Map<String, String> target = new HashMap<>();
    for (var host : url.hostUrls()) {
      var all = parse(host, url.properties());
      if (all.isEmpty()) {
        return Optional.empty();
      }
      var user = all.get().getOrDefault("user", "");
      var login = user.isEmpty() ? System.getProperty("user.name") : user;
      var database = all.get().getOrDefault("PGDBNAME", "");
      target.put("user", login);
      target.put("dbname", database.isEmpty() ? login : database);
      target.merge("host", all.get().getOrDefault("PGHOST", ""), "%s,%s"::formatted);
      target.merge("port", all.get().getOrDefault("PGPORT", ""), "%s,%s"::formatted);
    }
    return Optional.of(target);
  }

  /** The entry of this name in the service file, if the driver can read it. */
  public static Optional<Map<String, String>> service(String name) {
    return Optional.ofNullable(PgServiceConfParser.getServiceProperties(name))
        .map(entry ->
            entry.stringPropertyNames().stream()
                .collect(Collectors.toMap(key -> key, entry::getProperty)));
  }

  /** Whether a login with this URL succeeds, with five seconds for each host. */
  public static boolean canLogIn(String url) {
    try (var ignored = new Connector(new PostgresUrl(url)).connect(Duration.ofSeconds(5))) {
      return true;
    } catch (SQLException e) {
      return false;
    }
  }
}
