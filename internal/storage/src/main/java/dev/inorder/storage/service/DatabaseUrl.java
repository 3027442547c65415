package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.DriverUrls;
import dev.inorder.storage.postgres.PostgresUrl;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns a libpq or JDBC URL into one that the driver accepts. No message quotes a value in it. */
public final class DatabaseUrl {
  private static final String JDBC = "jdbc:postgresql:";
  private static final String SCHEME = "(?is)(?<jdbc>jdbc:)?postgres(?:ql)?(?:\\+\\w+)?://";
  private static final Pattern URL =
      Pattern.compile(
          SCHEME
              + "(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?(?<hosts>[^@/?]*)"
              + "(?:/(?<database>[^@/?]*)/?)?(?:\\?(?<query>(?![^=]*@).*))?");

  /** Whose conventions a URL follows. Only libpq's take defaults from the PG variables. */
  enum Form {
    LIBPQ,
    JDBC
  }

  private DatabaseUrl() {}

  public static boolean matches(String text) {
    return text.startsWith(JDBC) || text.matches(SCHEME + ".*");
  }

  /** A URL that the driver understands is returned unchanged, and so is every result. */
  static String toJdbc(Setting setting) {
    return toJdbc(setting, System.getenv());
  }

  static String toJdbc(Setting setting, Map<String, String> environment) {
    var url = resolve(setting, setting.text(), environment);
    // Only the server can tell whether a trailing space belongs to the password.
    if (setting.raw().matches(JDBC + ".*[?&]password=[^&]*+(?<= )")) {
      var spaced =
          resolve(
              new Setting(setting.name(), "", ignored -> {}, setting.locator()),
              setting.raw(),
              environment);
      if (DriverUrls.canLogIn(spaced)) {
        setting.warn("ends in a space, which is used as part of the password; write it as %20");
        return spaced;
      }
    }
    return url;
  }

  private static String resolve(Setting setting, String text, Map<String, String> environment) {
    var url =
        Optional.of(text)
            .filter(DatabaseUrl::isValid)
            .or(() -> translate(text).filter(DatabaseUrl::isValid))
            .orElseThrow(() -> invalid(setting));
    var form = text.regionMatches(true, 0, "jdbc:", 0, 5) ? Form.JDBC : Form.LIBPQ;
    var given = PostgresUrl.parameters(url).orElseThrow();
    var service = service(setting, given);
    var parameters = new UrlParameters(setting, form, environment).translate(given, service);
    var tls = new UrlTls(setting, parameters);
    if (form == Form.LIBPQ) {
      tls.addLibpqDefaults(environment);
    }
    var result = PostgresUrl.withParameters(url, parameters);
    var target =
        new UrlTarget(setting, DriverUrls.target(result).orElseThrow(() -> invalid(setting)));
    target.checkQuery(parameters);
    target.checkDefaults(
        omitted(text, form, parameters), service, form == Form.LIBPQ ? environment : Map.of());
    tls.check();
    return parameters.equals(given) ? url : PostgresUrl.withParameters(url, parameters);
  }

  private static Map<String, String> service(Setting setting, Map<String, String> given) {
    return given.getOrDefault("service", "").isEmpty()
        ? Map.of()
        : DriverUrls.service(given.getOrDefault("service", ""))
            .orElseThrow(() ->
                setting.fault(
                    "names a service that is not in PGSERVICEFILE or ~/.pg_service.conf, or whose entry has a key that the JDBC driver does not know"));
  }

  /** The parts of the address for which libpq or the driver would look elsewhere. */
  private static Set<String> omitted(String text, Form form, Map<String, String> parameters) {
    var url = URL.matcher(text);
    if (!url.matches() || form == Form.JDBC) {
      return text.matches("(?is)jdbc:\\w+://.*") ? Set.of() : Set.of("host", "port");
    }
    var hosts = url.group("hosts");
    var omitted = new HashSet<>(Set.of("user", "host", "port", "dbname"));
    omitted.removeIf(part ->
        parameters.containsKey(part)
            || switch (part) {
              case "host" -> hosts.matches("(?s)[^:].*");
              case "port" -> hosts.matches("(?s).*(,.*|:\\d+)");
              case "dbname" -> !Objects.requireNonNullElse(url.group("database"), "").isEmpty();
              default -> false;
            });
    return omitted;
  }

  private static boolean isValid(String url) {
    return PostgresUrl.parameters(url).isPresent()
        && DriverUrls.parse(PostgresUrl.name(url)).isPresent();
  }

  private static Optional<String> translate(String text) {
    var url = URL.matcher(text);
    if (!url.matches()) {
      return Optional.empty();
    }
    var query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (var name : List.of("user", "password")) {
      Optional.ofNullable(url.group(name))
          .filter(value -> !value.isEmpty())
          .ifPresent(value -> query.add(name + "=" + formEncoded(value)));
    }
    Stream.ofNullable(url.group("query"))
        .flatMap(all -> Stream.of(all.split("&")))
        .map(parameter -> url.group("jdbc") == null ? formEncoded(parameter) : parameter)
        .forEach(query::add);
    var hosts = url.group("hosts").replaceFirst("^(?=:|$)", "localhost");
    var database = formEncoded(Objects.requireNonNullElse(url.group("database"), ""));
    return Optional.of(JDBC + "//" + hosts + "/" + database + query);
  }

  /** The driver reads + as a space; libpq does not. */
  private static String formEncoded(String text) {
    return text.replace("+", "%2B").replace("&", "%26");
  }

  private static SettingsInvalid invalid(Setting setting) {
    return setting.fault(
        "is not a valid PostgreSQL URL; write postgres://USER:PASSWORD@HOST:PORT/DATABASE?NAME=VALUE&NAME=VALUE with a TCP host instead of a socket folder, and percent-encode / ? & and % in the password");
  }

  /**
   * Refuses a URL that leads psql to another server, database or user than the driver. An
   * installation has its data where the driver went, so following psql would start an empty outbox.
   *
   * @param actual the host, port, dbname and user that the driver gets; several have commas between
   */
  record UrlTarget(Setting setting, Map<String, String> actual) {
    private static final Map<String, String> VARIABLES =
        Map.of("host", "PGHOST", "port", "PGPORT", "dbname", "PGDATABASE", "user", "PGUSER");

    /** Checks the parameters that repeat a part of the address. */
    void checkQuery(Map<String, String> parameters) {
      parameters.forEach((name, value) -> {
        if (name.matches("host|hostaddr|port|dbname|PGHOST|PGPORT|PGDBNAME")) {
          var part = name.replaceFirst("^PG|addr$", "").toLowerCase(Locale.ROOT);
          check(part, value, "the parameter " + name);
        }
      });
    }

    /**
     * Checks what a service file or a variable would put into the parts that the URL leaves out.
     */
    void checkDefaults(
        Set<String> omitted, Map<String, String> service, Map<String, String> environment) {
      if (!environment.getOrDefault("PGSERVICE", "").isEmpty() && service.isEmpty()) {
        if (!omitted.isEmpty()) {
          throw setting.fault(
              "is ambiguous, because the variable PGSERVICE is set; unset it, or write the user, host, port and database into the URL");
        }
        setting.warn("does not use the variable PGSERVICE; add service=NAME to the URL instead");
      }
      var address = environment.getOrDefault("PGHOSTADDR", "");
      if (omitted.contains("host")) {
        check("host", address, "the variable PGHOSTADDR");
      } else if (!address.isEmpty()) {
        setting.warn("does not use the variable PGHOSTADDR, because it names its own host");
      }
      for (var part : omitted) {
        var entry = service.get(part.equals("user") ? part : "PG" + part.toUpperCase(Locale.ROOT));
        var variable = Objects.requireNonNull(VARIABLES.get(part));
        if (entry != null) {
          check(part, entry, "its service file");
        } else {
          check(part, environment.getOrDefault(variable, ""), "the variable " + variable);
        }
      }
    }

    private void check(String part, String wanted, String source) {
      var used = actual.getOrDefault(part, "");
      if (wanted.isEmpty() || values(wanted).equals(values(used))) {
        return;
      }
      if (part.equals("host") && wanted.matches("(?s)[/@].*")) {
        throw setting.fault(
            "gets a Unix socket from %s, but only TCP is supported; write postgres://USER@HOST:PORT/DATABASE without it"
                .formatted(source));
      }
      throw setting.fault(
          "is ambiguous: %s names another %s than the URL's address. Name it only there, as in postgres://USER@HOST:PORT/DATABASE. If the service has already run with this URL, its data is at the address, not where %1$s points"
              .formatted(source, part.equals("dbname") ? "database" : part));
    }

    /** One port stands for the same port on every host. */
    private static List<String> values(String list) {
      var all =
          Stream.of(list.split(",", -1)).map(each -> each.replaceAll("[\\[\\]]", "")).toList();
      return Set.copyOf(all).size() == 1 ? all.subList(0, 1) : all;
    }
  }
}
