package dev.inorder.kit.service;

import dev.inorder.kit.text.Redaction;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The value of one variable or option.
 *
 * @param raw exactly as it was given
 * @param warnings receives one line for each warning
 */
public record Setting(String name, String raw, Consumer<String> warnings) {
  static final int LARGEST_PORT = 65_535;
  private static final Pattern PADDING =
      Pattern.compile("^[\\h\\v\\x{feff}\\x{200b}]+|[\\h\\v\\x{feff}\\x{200b}]+$");
  private static final Pattern INJECTED =
      Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT_\\d+_.*|ENV_.+)");
  private static final Pattern QUOTED = Pattern.compile("(?s)\".*\"|'.*'|“.*”|‘.*’");
  private static final Pattern HOME = Pattern.compile("(~|\\$HOME|\\$\\{HOME})(?=/|$)");
  private static final Pattern FILE_SCHEME =
      Pattern.compile("(?i)^((jdbc:)?sqlite3?:(?!//))?(file:(//(?=/)|(?!//)))?");

  /** Connection strings, comments, unbalanced quotes, and what a shell should have expanded. */
  private static final Pattern NOT_A_PATH =
      Pattern.compile(
          "(?i)://|^[\\w.-]+:\\d+/|\\s#\\s|^(jdbc|postgres(ql)?):|^[^/]+:[^/]*@|(^|[\\s;?&])(host|dbname|password|pwd|data source)\\s*=|^[\"'$]|^~\\w+/|\\$[{(]");

  /** Without the white space and the pair of quotes that env files leave around a value. */
  public String text() {
    var text = PADDING.matcher(raw).replaceAll("");
    return QUOTED.matcher(text).matches() ? text.substring(1, text.length() - 1).strip() : text;
  }

  /** The path that was meant, unless there is already a file under the literal name. */
  public Optional<Path> path() {
    var text = FILE_SCHEME.matcher(text()).replaceFirst("");
    var home = HOME.matcher(text);
    var expanded = home.lookingAt() ? homeFolder() + text.substring(home.end()) : text;
    var meant = toPath(expanded).filter(_ -> !NOT_A_PATH.matcher(expanded).find());
    var literal = toPath(raw);
    if (literal.equals(meant)) {
      return meant;
    }
    // A database that was lost or migrated leaves its lock file. An empty one must not replace it.
    boolean wasServed = existing(raw + ".lock").isPresent() && existing(expanded).isEmpty();
    if (existing(raw).isEmpty() && !wasServed) {
      return meant;
    }
    warn(
        "is taken literally, because \"%s\" is already in use; stop the service before renaming it"
            .formatted(Redaction.of(literal.orElseThrow().toAbsolutePath().toString())));
    return literal;
  }

  /** An http or https URL. {@link URI#getHost} is null if the host has an underscore. */
  public Optional<URI> url() {
    var parts = text().split("://", 2);
    if (parts.length < 2 || !parts[0].matches("(?i)https?")) {
      return Optional.empty();
    }
    var text = parts[0].toLowerCase(Locale.ROOT) + "://" + parts[1];
    try {
      var strict = URI.create(text.replace('_', 'x'));
      return Optional.of(URI.create(text))
          .filter(_ -> strict.getHost() != null && strict.getPort() <= LARGEST_PORT);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether Kubernetes or a Docker link injected this, for a service of the same name. */
  boolean isServiceLink() {
    return name.endsWith("_PORT") && text().matches("(tcp|udp|sctp)://.*");
  }

  /** Whether this is any of the variables that Kubernetes or a Docker link sets for a service. */
  boolean isInjected() {
    // Docker's ALIAS_NAME is /container/alias.
    var alias = text().replaceFirst("^/[^/]+/", "").replace('-', '_');
    return isServiceLink()
        || INJECTED.matcher(name).matches()
        || (text().startsWith("/") && name.equalsIgnoreCase(alias + "_NAME"));
  }

  /** The error for a value that breaks a rule. */
  public SettingsInvalid invalid(String rule) {
    return new SettingsInvalid(name, raw, rule);
  }

  public void warn(String problem) {
    warnings.accept(name + " " + problem);
  }

  /** Without the value, which may be a secret. */
  @Override
  public String toString() {
    return name;
  }

  private static String homeFolder() {
    return Optional.ofNullable(System.getenv("HOME"))
        .filter(home -> !home.isEmpty())
        .orElseGet(() -> System.getProperty("user.home"));
  }

  public static Optional<Path> existing(String text) {
    return toPath(text).filter(Files::exists);
  }

  private static Optional<Path> toPath(String text) {
    try {
      return Optional.of(Path.of(text));
    } catch (InvalidPathException _) {
      return Optional.empty();
    }
  }
}
