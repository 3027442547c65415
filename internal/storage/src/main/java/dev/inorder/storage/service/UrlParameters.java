package dev.inorder.storage.service;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Spelling;
import dev.inorder.storage.postgres.DriverUrls;
import dev.inorder.storage.postgres.TlsSockets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates a URL's parameters into the driver's, which would silently ignore those that it does
 * not know. Each of libpq's is honoured, harmless to drop, or refused. No message quotes a value.
 */
final class UrlParameters {
  /** Bounds the search for misspellings. */
  private static final int LIMIT = 200;

  private static final Map<String, String> DRIVER_NAMES =
      pairs(
          """
          application_name ApplicationName
          channel_binding channelBinding
          connect_timeout connectTimeout
          gssencmode gssEncMode
          keepalives tcpKeepAlive
          krbsrvname kerberosServerName
          require_auth requireAuth
          sslnegotiation sslNegotiation
          target_session_attrs targetServerType
          """);
  private static final Map<String, String> DRIVER_VALUES =
      pairs(
          """
          keepalives=0 false
          keepalives=1 true
          target_session_attrs=read-write primary
          target_session_attrs=read-only secondary
          target_session_attrs=standby secondary
          target_session_attrs=prefer-standby preferSecondary
          """);

  /** The values that can be honoured. The driver takes some others for its weakest default. */
  private static final Map<String, String> CHOICES =
      pairs(
          """
          channelBinding disable|prefer|require
          gssEncMode disable|allow|prefer|require
          gssdelegation 0
          keepalives 0|1
          load_balance_hosts disable|random
          max_protocol_version 3.0|3.2|latest
          min_protocol_version 3.0
          replication false|off|no|0
          requiressl 0|1
          ssl true|false
          ssl_max_protocol_version TLSv1.2|TLSv1.3
          ssl_min_protocol_version TLSv1|TLSv1.1|TLSv1.2|TLSv1.3
          sslcertmode allow|disable
          sslmode disable|allow|prefer|require|verify-ca|verify-full
          sslNegotiation postgres|direct
          sslsni 0|1
          target_session_attrs any|read-write|read-only|primary|standby|prefer-standby
          """);

  private static final Set<String> HARMLESS =
      words(
          "client_encoding gssdelegation keepalives_count keepalives_idle keepalives_interval"
              + " load_balance_hosts max_protocol_version min_protocol_version replication"
              + " requirepeer sslcompression tcp_user_timeout");
  private static final Set<String> UNSUPPORTED =
      words(
          "oauth_client_id oauth_client_secret oauth_issuer oauth_scope scram_client_key"
              + " scram_server_key sslkeylogfile");

  /** A class that one of these names may have parameters of its own. */
  private static final Set<String> PLUGINS =
      words(
          "authenticationPluginClassName socketFactory sslfactory sslhostnameverifier sslpasswordcallback");

  /** To ignore a misspelling of these would weaken the connection or lead to another server. */
  private static final String CRITICAL =
      "ssl.*|channel_?[bB]inding|require.*|gss[eE]nc[mM]ode|host|hostaddr|port|dbname";

  /** The parameters that libpq also reads from variables, apart from those of {@link UrlTarget}. */
  private static final List<String> WITH_VARIABLES =
      List.of(
          ("password options application_name connect_timeout target_session_attrs channel_binding"
                  + " require_auth gssencmode krbsrvname sslmode requiressl sslrootcert sslcert"
                  + " sslkey sslcertmode sslnegotiation sslcrl sslcrldir sslsni"
                  + " ssl_min_protocol_version ssl_max_protocol_version")
              .split(" "));

  private static final Set<String> KNOWN =
      Stream.of(
              DriverUrls.parse("jdbc:postgresql://").orElseThrow().keySet(),
              DRIVER_NAMES.keySet(),
              CHOICES.keySet(),
              HARMLESS,
              UNSUPPORTED,
              TlsSockets.OWN_PARAMETERS,
              words("host hostaddr port dbname passfile fallback_application_name"))
          .flatMap(names -> names.stream())
          .collect(Collectors.toUnmodifiableSet());

  private final Setting setting;
  private final DatabaseUrl.Form form;
  private final Map<String, String> environment;
  private final Map<String, String> result = new LinkedHashMap<>();

  UrlParameters(Setting setting, DatabaseUrl.Form form, Map<String, String> environment) {
    this.setting = setting;
    this.form = form;
    this.environment = environment;
  }

  /**
   * The parameters for the driver, with the defaults from a service file and from variables.
   *
   * @param service the entry of the service file that the URL names
   */
  Map<String, String> translate(Map<String, String> given, Map<String, String> service) {
    if (given.size() > LIMIT || given.keySet().stream().anyMatch(name -> name.length() > LIMIT)) {
      throw refused(
          "may have at most %d parameters, with names of at most %<d characters".formatted(LIMIT));
    }
    given.forEach((name, value) -> {
      if (form == DatabaseUrl.Form.LIBPQ && name.matches("schema|search_path")) {
        result.put("currentSchema", value);
      } else if (name.equals("ssl") && value.matches(CHOICES.getOrDefault("sslmode", ""))) {
        // This is how asyncpg spells sslmode.
        result.putIfAbsent("sslmode", value);
      } else if (KNOWN.contains(name)) {
        add(name, value, "the parameter " + name, result);
      } else {
        checkUnknown(name, given);
        result.put(name, value);
      }
    });
    Map<String, String> defaults = new LinkedHashMap<>();
    if (form == DatabaseUrl.Form.LIBPQ) {
      WITH_VARIABLES.forEach(name -> addVariable(name, service, defaults));
    }
    // The driver reads the other keys of the service file itself.
    service.forEach((name, value) -> {
      if (name.matches("ssl(|mode|rootcert|cert|key|factory|Negotiation)")) {
        add(name, value, name + " in its service file", defaults);
      }
    });
    defaults.forEach(result::putIfAbsent);
    return result;
  }

  private void addVariable(String name, Map<String, String> service, Map<String, String> into) {
    var variable =
        switch (name) {
          case "application_name" -> "PGAPPNAME";
          case "connect_timeout" -> "PGCONNECT_TIMEOUT";
          default -> "PG" + name.replace("_", "").toUpperCase(Locale.ROOT);
        };
    var value = environment.getOrDefault(variable, "");
    var target = DRIVER_NAMES.getOrDefault(name, name);
    if (value.isEmpty() || result.containsKey(target) || service.containsKey(target)) {
      return;
    }
    var subject = "%s from the variable %s".formatted(name, variable);
    if (isOverruled(name, value, into)) {
      setting.warn("does not use the variable %s, which does not fit it".formatted(variable));
    } else if (name.equals("options") && value.matches("(?is).*(search[_-]path|role).*")) {
      throw refused(
          "would get another schema or role from the variable PGOPTIONS; unset it, or add options to the URL");
    } else {
      add(name, value, subject, into);
    }
  }

  /** A variable neither weakens nor stops a URL that names its own schema, user or TLS mode. */
  private boolean isOverruled(String name, String value, Map<String, String> defaults) {
    if (name.equals("options")) {
      return value.matches("(?is).*search[_-]path.*")
          ? result.containsKey("currentSchema")
          : value.matches("(?is).*role.*") && result.containsKey("user");
    }
    if (!name.contains("ssl") || !new UrlTls(setting, result).namesMode()) {
      return false;
    }
    if (name.matches("sslmode|requiressl")) {
      return !value.equals("verify-full");
    }
    try {
      var trial = new LinkedHashMap<>(defaults);
      add(name, value, name, trial);
      trial.putAll(result);
      var tls = new UrlTls(setting, trial);
      tls.addLibpqDefaults(environment);
      tls.check();
      return false;
    } catch (SettingsInvalid e) {
      return true;
    }
  }

  private void add(String name, String value, String subject, Map<String, String> into) {
    // An empty sslcert or sslkey turns the driver's default off, and ssl alone means true.
    if (value.isEmpty() && !name.matches("sslmode|sslrootcert")) {
      if (name.matches("ssl|sslcert|sslkey") || (form == DatabaseUrl.Form.JDBC && isPlain(name))) {
        into.put(name, value);
      }
      return;
    }
    var target = DRIVER_NAMES.getOrDefault(name, name);
    var checked = check(name, value, subject);
    switch (name) {
      case "fallback_application_name" -> into.putIfAbsent("ApplicationName", value);
      case "requiressl" -> {
        if (value.equals("1") && !into.getOrDefault("sslmode", "").startsWith("verify")) {
          into.put("sslmode", "require");
        }
      }
      case "passfile" -> {
        if (!value.equals(environment.get("PGPASSFILE"))) {
          setting.warn("does not use passfile; name the file in the variable PGPASSFILE instead");
        }
      }
      default -> {
        if (!HARMLESS.contains(name)) {
          into.put(target, DRIVER_VALUES.getOrDefault(name + "=" + checked, checked));
        }
      }
    }
  }

  private static boolean isPlain(String name) {
    return !DRIVER_NAMES.containsKey(name) && !TlsSockets.OWN_PARAMETERS.contains(name);
  }

  /** Returns the value in its usual spelling. */
  private String check(String name, String value, String subject) {
    if (UNSUPPORTED.contains(name)) {
      throw refused("has %s, which is not supported; remove it".formatted(subject));
    }
    if (name.matches("connect_timeout|connectTimeout|socketTimeout")
        && !value.matches("[0-9]{1,6}")) {
      throw refused("has %s, which must be a number of seconds".formatted(subject));
    }
    var choices = CHOICES.getOrDefault(name, CHOICES.get(DRIVER_NAMES.getOrDefault(name, name)));
    if (choices == null) {
      return value;
    }
    return Stream.of(choices.split("\\|"))
        .filter(value::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(() ->
            refused("has %s, which must be %s".formatted(subject, choices.replace("|", " or "))));
  }

  /** A URL may be shared with an application whose pool or plugins have other parameters. */
  private void checkUnknown(String name, Map<String, String> given) {
    var meant =
        name.matches("schema|search_path")
            ? Optional.of("currentSchema")
            : Spelling.closest(
                name,
                KNOWN.stream().sorted().toList(),
                word -> word.toLowerCase(Locale.ROOT),
                name.length() < 6 ? 1 : 2);
    var problem = "has an unknown parameter" + shown(name);
    var advice = meant.map("; did you mean %s?"::formatted);
    boolean isCritical =
        meant.filter(word -> word.matches(CRITICAL)).isPresent()
            || name.matches("(?is)(ssl|tls).*");
    boolean hasPlugin = PLUGINS.stream().anyMatch(given::containsKey);
    if (isCritical && (!hasPlugin || meant.isPresent())) {
      throw refused(problem + advice.orElse("; remove it"));
    }
    setting.warn(problem + ", which the PostgreSQL driver ignores" + advice.orElse(""));
  }

  /** In the query, what follows a password or comes before an @ may be part of a password. */
  private String shown(String name) {
    var query = setting.text().replaceFirst("^[^?]*+", "");
    int at = query.lastIndexOf(name);
    boolean mayBeSecret =
        at < 0
            || query.contains("@")
            || query.substring(0, at).matches("(?is).*(pass|pwd|secret).*");
    return mayBeSecret || !name.matches("[A-Za-z_.-]{1,40}") ? "" : " named " + name;
  }

  private SettingsInvalid refused(String problem) {
    return setting.fault(problem);
  }

  private static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  private static Map<String, String> pairs(String lines) {
    return lines
        .lines()
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));
  }
}
