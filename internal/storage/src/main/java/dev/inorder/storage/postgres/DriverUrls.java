package dev.inorder.storage.postgres;

import static java.util.stream.Collectors.toMap;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/** What the JDBC driver makes of a URL. */
public final class DriverUrls {
  /** The names of the driver's parameters, apart from those for the address. */
  public static final List<String> PARAMETERS =
      Stream.of(PGProperty.values())
          .map(PGProperty::getName)
          .filter(name -> !name.startsWith("PG"))
          .toList();

  /**
   * These log a malformed URL with its password. A logger keeps its level only while referenced.
   */
  private static final List<Logger> PARSER_LOGS =
      List.of(
          Logger.getLogger("org.postgresql.Driver"),
          Logger.getLogger("org.postgresql.util.PGPropertyUtil"),
          Logger.getLogger("org.postgresql.jdbcurlresolver.PgServiceConfParser"));

  static {
    PARSER_LOGS.forEach(log -> log.setLevel(Level.OFF));
  }

  private DriverUrls() {}

  /** The properties that the URL or its service file sets, or nothing if the driver rejects it. */
  public static Optional<Map<String, String>> parse(String url) {
    try {
      return Optional.ofNullable(Driver.parseURL(url, new Properties()))
          .map(all ->
              all.stringPropertyNames().stream().collect(toMap(name -> name, all::getProperty)));
    } catch (RuntimeException e) {
      return Optional.empty();
    }
  }
}
