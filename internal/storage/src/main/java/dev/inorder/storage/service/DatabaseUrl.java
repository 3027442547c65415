package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.storage.postgres.DriverUrls;
import dev.inorder.storage.postgres.PostgresUrl;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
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

  private DatabaseUrl() {}

  public static boolean matches(String text) {
    return text.startsWith(JDBC) || text.matches(SCHEME + ".*");
  }

  /** A URL that the driver understands is returned unchanged, and so is every result. */
  static String toJdbc(Setting setting) {
    return toJdbc(setting, System.getenv());
  }

  static String toJdbc(Setting setting, Map<String, String> environment) {
    if (setting.raw().matches(JDBC + ".*[?&]password=[^&]*+(?<= )")) {
      throw setting.fault(
          "ends in a space; remove it, or write it as %20 if it is part of the password");
    }
    var text = setting.text();
    var url =
        Optional.of(text)
            .filter(DatabaseUrl::isValid)
            .or(() -> translate(text).filter(DatabaseUrl::isValid))
            .orElseThrow(() -> invalid(setting));
    var given = PostgresUrl.parameters(url).orElseThrow();
    var parameters = new UrlParameters(setting, new LinkedHashMap<>());
    var tls = new UrlTls(setting, parameters.values());
    parameters.addAll(given);
    parameters.addService(url);
    var libpq = URL.matcher(text);
    if (libpq.matches() && libpq.group("jdbc") == null) {
      refuseOtherTarget(setting, omitted(libpq, parameters.values()), environment);
      parameters.addVariables(environment);
      tls.addLibpqDefaults(environment);
    }
    tls.complete();
    return parameters.values().equals(given)
        ? url
        : PostgresUrl.withParameters(url, parameters.values());
  }

  /** The variables from which psql would take a part that the URL leaves out. */
  private static List<String> omitted(Matcher url, Map<String, String> parameters) {
    List<String> variables = new ArrayList<>();
    if (!url.group("hosts").matches("(?s)[^:].*")) {
      variables.addAll(List.of("PGHOST", "PGHOSTADDR"));
    }
    if (!url.group("hosts").matches("(?s).*(,.*|:\\d+)")) {
      variables.add("PGPORT");
    }
    if (Objects.requireNonNullElse(url.group("database"), "").isEmpty()) {
      variables.add("PGDATABASE");
    }
    if (!parameters.containsKey("user")) {
      variables.add("PGUSER");
    }
    if (!variables.isEmpty()) {
      variables.add("PGSERVICE");
    }
    if (!parameters.containsKey("options")) {
      variables.add("PGOPTIONS");
    }
    return variables;
  }

  /** The driver ignores these variables, so it would start an empty outbox somewhere else. */
  private static void refuseOtherTarget(
      Setting setting, List<String> variables, Map<String, String> environment) {
    for (var variable : variables) {
      var value = environment.getOrDefault(variable, "");
      if (!value.isEmpty() && !(variable + "=" + value).matches("PGHOST=localhost|PGPORT=5432")) {
        throw setting.fault(
            "leaves out what the variable %s sets, which is not used; unset it, or write its value into the URL, as in postgres://USER@HOST:PORT/DATABASE?options=..."
                .formatted(variable));
      }
    }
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
}
