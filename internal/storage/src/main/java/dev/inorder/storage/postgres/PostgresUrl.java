package dev.inorder.storage.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.postgres.schema.Ddl;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JDBC URL, taken apart here because the driver logs a malformed one with its password. */
public final class PostgresUrl {
  private static final String HOST = "(?:\\[[\\w:.%]+]|[\\w.-]*)(?::\\d{1,5})?";
  private static final Pattern ADDRESS =
      Pattern.compile(
          "jdbc:postgresql:(?://(%1$s(?:,%1$s)*+)(?:/|$)|/$)?([^/:=]*)".formatted(HOST));

  /** A password that ended up in another parameter, which an error message would quote. */
  private static final Pattern MISPLACED_SECRET =
      Pattern.compile("(?i)[?;&,\\s]((ssl)?password|pwd)\\s*=");

  private static final Set<String> SECRETS = Set.of("password", "sslpassword");
  private static final String SCHEMA = "currentSchema";

  /** Ours, not the driver's: the consumer's first schema, in the URL of another source's. */
  public static final String FIRST_SCHEMA = "inorderFirstSchema";

  /** In bytes; PostgreSQL truncates longer names. */
  public static final int LONGEST_SCHEMA = 63;

  private final String hosts;
  private final String database;
  private final Map<String, String> parameters = new LinkedHashMap<>();

  PostgresUrl(String url) {
    var address = ADDRESS.matcher(address(url));
    if (!address.matches()) {
      throw malformed();
    }
    hosts = Objects.requireNonNullElse(address.group(1), "localhost");
    database = address.group(2);
    for (var parameter : url.replaceFirst("[^?]*\\??", "").split("&", -1)) {
      var parts = parameter.split("=", 2);
      if (!SECRETS.contains(parts[0]) && MISPLACED_SECRET.matcher(decode(parameter)).find()) {
        throw malformed();
      }
      parameters.put(parts[0], parts.length == 2 ? decode(parts[1]) : "");
    }
    parameters.remove("");
  }

  /** The decoded parameters of a URL, or nothing if it is malformed. */
  public static Optional<Map<String, String>> parameters(String url) {
    try {
      return Optional.of(new PostgresUrl(url).parameters);
    } catch (DatabaseUnusable e) {
      return Optional.empty();
    }
  }

  /** The URL with these parameters in place of its own. */
  public static String withParameters(String url, Map<String, String> parameters) {
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    parameters.forEach((name, value) -> query.add(name + "=" + URLEncoder.encode(value, UTF_8)));
    return address(url) + query;
  }

  /** The part of a URL that is safe to print: one of its parameters may be a password. */
  public static String name(String url) {
    return ADDRESS.matcher(address(url)).matches() ? address(url) : "jdbc:postgresql:...";
  }

  /**
   * The URL of the schema for another source.
   *
   * @param place as {@link PostgresDatabase#place} returns it
   * @throws DatabaseUnusable if the schema's name would be too long
   */
  public static String beside(String place, String source) {
    var first = schema(place).orElseThrow();
    var url = withSchema(place, schemaOfSource(first, source));
    // A source's ID can be told from the first schema's name, but its name cannot.
    return schemaOfSource("", source).matches(Ddl.SOURCE_SUFFIX)
        ? url
        : url + "&" + FIRST_SCHEMA + "=" + URLEncoder.encode(first, UTF_8);
  }

  /** The name of an additional source's schema. */
  public static String schemaOfSource(String first, String source) {
    var schema = first + "_" + source.replace('-', '_');
    if (schema.getBytes(UTF_8).length > LONGEST_SCHEMA) {
      throw new DatabaseUnusable(
          "the schema %s cannot be created: its name exceeds %d bytes; give the schema %s a shorter name"
              .formatted(schema, LONGEST_SCHEMA, first));
    }
    return schema;
  }

  static String withoutSchema(String url) {
    return url.replaceAll("(?<=[?&])(" + SCHEMA + "|" + FIRST_SCHEMA + ")=[^&]*&?", "")
        .replaceFirst("[?&]$", "");
  }

  /** The URL with this schema in place of any that it names. */
  public static String withSchema(String url, String schema) {
    var rest = withoutSchema(url);
    var name = schema.matches("[a-z0-9_]+") ? schema : SchemaChoice.quote(schema);
    return rest + (rest.contains("?") ? "&" : "?") + SCHEMA + "=" + URLEncoder.encode(name, UTF_8);
  }

  /** The schema that a URL names. */
  public static Optional<String> schema(String url) {
    return new PostgresUrl(url).schema();
  }

  Optional<String> schema() {
    return searchPath().flatMap(path -> SchemaChoice.names(path).stream().findFirst());
  }

  /** The consumer's first schema, if this is the URL of a named source. */
  Optional<String> firstSchema() {
    return parameter(FIRST_SCHEMA);
  }

  Optional<String> searchPath() {
    return parameter(SCHEMA).filter(path -> !path.isBlank());
  }

  Optional<String> parameter(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  /** One URL for each host. The driver reads {@code service} only from a URL. */
  List<String> hostUrls() {
    var service = parameter("service").map(name -> "?service=" + URLEncoder.encode(name, UTF_8));
    return Stream.of(hosts.split(",", -1))
        .map(host -> host.isEmpty() && database.isEmpty() ? "" : host + "/" + database)
        .map(address -> "jdbc:postgresql://" + address + service.orElse(""))
        .toList();
  }

  /** The parameters for the driver. Poolers refuse or ignore a schema among them. */
  Properties properties() {
    var properties = new Properties();
    properties.putAll(parameters);
    properties.remove(SCHEMA);
    properties.remove(FIRST_SCHEMA);
    return properties;
  }

  private static String address(String url) {
    return url.replaceFirst("(?s)\\?.*", "");
  }

  private static String decode(String value) {
    if (value.contains("%00") || value.contains("\0")) {
      throw malformed();
    }
    try {
      return URLDecoder.decode(value, UTF_8);
    } catch (IllegalArgumentException e) {
      throw malformed();
    }
  }

  private static DatabaseUnusable malformed() {
    return new DatabaseUnusable(
        "the URL is malformed; write jdbc:postgresql://HOST:PORT/DATABASE?user=NAME&password=..."
            + " with URL-encoded values");
  }
}
