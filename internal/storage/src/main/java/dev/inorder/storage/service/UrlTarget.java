package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.SettingsInvalid;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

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

  /** Checks what a service file or a variable would put into the parts that the URL leaves out. */
  void checkDefaults(
      Set<String> omitted, Map<String, String> service, Map<String, String> environment) {
    if (!environment.getOrDefault("PGSERVICE", "").isEmpty() && service.isEmpty()) {
      if (!omitted.isEmpty()) {
        throw new SettingsInvalid(
            setting.name()
                + " is ambiguous, because the variable PGSERVICE is set; unset it, or write the user, host, port and database into the URL");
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
      throw new SettingsInvalid(
          "%s gets a Unix socket from %s, but only TCP is supported; write postgres://USER@HOST:PORT/DATABASE without it"
              .formatted(setting.name(), source));
    }
    throw new SettingsInvalid(
        "%s is ambiguous: %s names another %s than the URL's address. Name it only there, as in postgres://USER@HOST:PORT/DATABASE. If the service has already run with this URL, its data is at the address, not where %2$s points"
            .formatted(setting.name(), source, part.equals("dbname") ? "database" : part));
  }

  /** One port stands for the same port on every host. */
  private static List<String> values(String list) {
    var all = Stream.of(list.split(",", -1)).map(each -> each.replaceAll("[\\[\\]]", "")).toList();
    return Set.copyOf(all).size() == 1 ? all.subList(0, 1) : all;
  }
}
