package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.text.Spelling;
import dev.inorder.storage.postgres.DriverUrls;
import dev.inorder.storage.postgres.PostgresUrl;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Collects the parameters for the driver, and refuses those that it would silently ignore. No
 * message quotes a value.
 *
 * @param values in the driver's spelling; they are changed in place
 */
record UrlParameters(Setting setting, Map<String, String> values) {
  /** The names that hosting providers and ORMs put into a {@code postgres://} URL. */
  private static final Map<String, String> DRIVER_NAMES =
      Map.of(
          "application_name", "ApplicationName",
          "channel_binding", "channelBinding",
          "connect_timeout", "connectTimeout",
          "schema", "currentSchema",
          "search_path", "currentSchema");

  /** These configure Prisma's pool, in a URL that is shared with the application. */
  private static final Set<String> OF_PRISMA =
      Set.of("pgbouncer", "connection_limit", "pool_timeout");

  private static final Map<String, String> VARIABLES =
      Map.of(
          "PGPASSWORD", "password",
          "PGAPPNAME", "ApplicationName",
          "PGCONNECT_TIMEOUT", "connectTimeout",
          "PGCHANNELBINDING", "channelBinding",
          "PGREQUIREAUTH", "requireAuth",
          "PGGSSENCMODE", "gssEncMode",
          "PGSSLMODE", "sslmode",
          "PGSSLROOTCERT", "sslrootcert",
          "PGSSLCERT", "sslcert",
          "PGSSLKEY", "sslkey");

  private static final String MODES = "disable|allow|prefer|require|verify-ca|verify-full";

  /** The driver takes some other values for its weakest default. */
  private static final Map<String, String> CHOICES =
      Map.of(
          "channelBinding", "disable|prefer|require",
          "gssEncMode", "disable|allow|prefer|require",
          "ssl", "true|false",
          "sslmode", MODES,
          "sslNegotiation", "postgres|direct");

  /** A class that one of these names may have parameters of its own. */
  private static final List<String> PLUGINS =
      List.of("authenticationPluginClassName", "socketFactory", "sslpasswordcallback");

  private static final int LONGEST_NAME = 40;

  void addAll(Map<String, String> given) {
    given.forEach((name, value) -> {
      var target = DRIVER_NAMES.getOrDefault(name, name);
      if (target.equals("currentSchema") && !name.equals(target) && isJdbc()) {
        throw setting.fault(
            "has the parameter %s, which only a postgres:// URL takes; remove it to stay in the user's default schema, or write currentSchema"
                .formatted(name));
      } else if (name.equals("ssl") && value.matches(MODES)) {
        // This is how asyncpg spells sslmode.
        values.putIfAbsent("sslmode", value);
      } else if (DriverUrls.PARAMETERS.contains(target) || name.equals(PostgresUrl.FIRST_SCHEMA)) {
        add(target, value, "the parameter " + name);
      } else if (!OF_PRISMA.contains(name)) {
        checkUnknown(name, given);
        values.put(name, value);
      }
    });
  }

  /** Copies the TLS keys of the service file, so that they are checked like the URL's own. */
  void addService(String url) {
    if (!values.containsKey("service")) {
      return;
    }
    if (!setting.text().startsWith("jdbc:postgresql://")) {
      throw setting.fault("names a service, so it must be written jdbc:postgresql://?service=NAME");
    }
    DriverUrls.parse(url)
        .orElseThrow(() ->
            setting.fault(
                "names a service that is not in PGSERVICEFILE or ~/.pg_service.conf, or whose entry has a key that the JDBC driver does not know"))
        .forEach((name, value) -> {
          if (name.matches("ssl(|mode|rootcert|cert|key|factory|Negotiation)")
              && !values.containsKey(name)) {
            add(name, value, name + " in its service file");
          }
        });
  }

  /** Takes the defaults of a {@code postgres://} URL from libpq's variables. */
  void addVariables(Map<String, String> environment) {
    boolean isSslTrue = new UrlTls(setting, values).isSslTrue();
    // With a root certificate, ssl=true means verify-full, and otherwise require.
    boolean hasRoot =
        values.containsKey("sslrootcert")
            || !environment.getOrDefault("PGSSLROOTCERT", "").isEmpty();
    var stronger = hasRoot ? "verify-full" : "verify-.*";
    environment.forEach((variable, value) -> {
      var name = VARIABLES.get(variable);
      if (value.isEmpty()) {
        return;
      }
      if (name == null && variable.matches("PGSSL.*|PGREQUIRESSL")) {
        throw setting.fault(
            "cannot follow the variable %s, which the JDBC driver does not know; unset it, and state what you need in the URL, such as sslmode=require"
                .formatted(variable));
      }
      boolean weakens = isSslTrue && variable.equals("PGSSLMODE") && !value.matches(stronger);
      if (name != null && !values.containsKey(name) && !weakens) {
        add(name, value, "the variable " + variable);
      }
    });
  }

  private void add(String name, String value, String subject) {
    // An empty sslcert or sslkey turns the driver's default off, and ssl alone means true.
    if (value.isEmpty() && !name.equals("sslmode")) {
      if (name.matches("ssl|sslcert|sslkey") || (isJdbc() && !CHOICES.containsKey(name))) {
        values.put(name, value);
      }
      return;
    }
    if (name.matches("connectTimeout|socketTimeout") && !value.matches("[0-9]{1,6}")) {
      throw setting.fault("has %s, which must be a number of seconds".formatted(subject));
    }
    var choices = CHOICES.get(name);
    var checked = choices == null ? value : value.toLowerCase(Locale.ROOT);
    if (choices != null && !checked.matches(choices)) {
      throw setting.fault(
          "has %s, which must be %s".formatted(subject, choices.replace("|", " or ")));
    }
    values.put(name, checked);
  }

  private void checkUnknown(String name, Map<String, String> given) {
    if (name.matches("(?i)(PG)?(host|hostaddr|port|dbname)")) {
      throw setting.fault(
          "has the parameter %s; name the server and the database only in the address, as in postgres://USER@HOST:PORT/DATABASE. Unix sockets are not supported"
              .formatted(name));
    }
    var meant =
        Spelling.closest(
            name.substring(0, Math.min(name.length(), LONGEST_NAME)),
            DriverUrls.PARAMETERS,
            word -> word.toLowerCase(Locale.ROOT).replace("_", ""),
            1);
    if (PLUGINS.stream().noneMatch(given::containsKey)
        || meant.isPresent()
        || name.matches("(?is).*(ssl|tls).*")) {
      throw setting.fault(
          "has an unknown parameter%s; %s"
              .formatted(
                  shown(name),
                  meant
                      .map("did you mean %s?"::formatted)
                      .orElse("remove it, or use one of the PostgreSQL JDBC driver's")));
    }
  }

  /** In the query, what follows a password or comes before an @ may be part of a password. */
  private String shown(String name) {
    var query = setting.text().replaceFirst("^[^?]*+", "");
    int at = query.lastIndexOf(name);
    boolean mayBeSecret =
        at < 0
            || query.contains("@")
            || query.substring(0, at).matches("(?is).*(pass|pwd|secret).*");
    boolean isName = name.length() <= LONGEST_NAME && name.matches("[A-Za-z_.-]+");
    return mayBeSecret || !isName ? "" : " named " + name;
  }

  private boolean isJdbc() {
    return setting.text().regionMatches(true, 0, "jdbc:", 0, 5);
  }
}
