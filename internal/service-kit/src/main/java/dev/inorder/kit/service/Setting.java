package dev.inorder.kit.service;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Redaction;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * One value of the configuration: a variable, an option, a key of a file or a Spring property.
 *
 * @param name what the user called it
 * @param locator makes an error of a message, and adds where the value was written
 * @param raw exactly as it was given
 * @param warnings receives one line for each warning
 */
public record Setting(
    String name, String raw, Consumer<String> warnings, Function<String, SettingsInvalid> locator) {
  static final int LARGEST_PORT = 65_535;
  private static final Pattern PADDING =
      Pattern.compile("^%1$s++|(?<!%1$s)%1$s++$".formatted("[\\h\\v\\x{feff}\\x{200b}]"));
  private static final Pattern INJECTED =
      Pattern.compile(".*_(SERVICE_(HOST|PORT.*)|PORT_\\d+_.*|ENV_.+)");
  private static final Pattern QUOTED = Pattern.compile("(?s)\".*\"|'.*'|“.*”|‘.*’");
  private static final Pattern HOME = Pattern.compile("(~|\\$HOME|\\$\\{HOME})(?=/|$)");
  private static final Pattern FILE_SCHEME =
      Pattern.compile("(?i)^((jdbc:)?sqlite3?:(?!//))?(file:(//(?=/)|(?!//)))?");

  /** In bytes on Linux. */
  private static final int LONGEST_PATH = 4_096;

  /** Connection strings, comments, unbalanced quotes, and what a shell should have expanded. */
  private static final Pattern NOT_A_PATH =
      Pattern.compile(
          "(?i)://|^[\\w.-]+:\\d+/|\\s#\\s|^(jdbc|postgres(ql)?):|^[^/:]*+:[^/]*@|^[\"'$]|^~\\w+/|\\$[{(]"
              + "|(^|[\\s;?&])(host|hostaddr|port|server|service|user|dbname|database|password|pwd|data source)\\s*="
              // URLs with a mistyped or missing scheme
              + "|^[a-z][\\w+]+:[/\\\\]|^(jdbc\\W)?(p[osrt]*g[rsetql]*|psql|mysql|mariadb|sqlite3?|https?)[^\\w/]*(//|/:|\\\\)"
              + "|^(//)?(localhost|\\d+(\\.\\d+){3})/|^[\\w.-]+@[\\w.-]+(:\\d+)?/");

  /** What a shell, a template engine or the reader of an example should have replaced. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile(
          "\\$[A-Za-z_{(]|\\{[{%]|[#%]\\{|%\\(|%[A-Za-z_]\\w+%|<[^<>/]+>|`|\\[\\[|\\(\\("
              + "|(^|/)(\\{[\\w.-]+}|@[\\w.-]+@|__[A-Z_]+__)(?=[/.]|$)");

  /** Creates a variable or an option, whose name suffices to find it. */
  public Setting(String name, String raw, Consumer<String> warnings) {
    this(name, raw, warnings, SettingsInvalid::new);
  }

  /** Without the white space and the pair of quotes that env files leave around a value. */
  public String text() {
    var text = PADDING.matcher(raw).replaceAll("");
    return QUOTED.matcher(text).matches() ? text.substring(1, text.length() - 1).strip() : text;
  }

  /** The path that was meant, unless there is already a file under the literal name. */
  public Optional<Path> path() {
    return path(Path.of(""));
  }

  /** The same, relative to a folder. */
  public Optional<Path> path(Path folder) {
    var text = FILE_SCHEME.matcher(text()).replaceFirst("");
    var home = HOME.matcher(text);
    var expanded = home.lookingAt() ? homeFolder() + text.substring(home.end()) : text;
    var whole = toPath(expanded).map(folder::resolve);
    var meant =
        whole
            .filter(ignored -> !NOT_A_PATH.matcher(expanded).find())
            .filter(path -> !PLACEHOLDER.matcher(missingPart(path)).find());
    var literal = toPath(raw).map(folder::resolve);
    if (literal.equals(meant) && !PLACEHOLDER.matcher(expanded).find()) {
      return meant;
    }
    // A database that was lost or migrated leaves its lock file. An empty one must not replace it.
    boolean wasServed =
        toPath(raw + ".lock").map(folder::resolve).filter(Files::exists).isPresent()
            && whole.filter(Files::exists).isEmpty();
    if (literal.filter(path -> wasServed || Files.exists(path)).isEmpty()) {
      return meant;
    }
    warn(
        "is taken literally, because \"%s\" is already in use; stop the service before renaming it"
            .formatted(Redaction.of(literal.orElseThrow().toAbsolutePath().toString())));
    return literal;
  }

  /** A folder that exists may have any name. */
  private static String missingPart(Path path) {
    for (var known = path; known != null; known = known.getParent()) {
      if (Files.exists(known)) {
        return path.toString().substring(known.toString().length());
      }
    }
    return path.toString();
  }

  /** What to append to the error for a value that still has a placeholder; otherwise nothing. */
  public String placeholderAdvice() {
    return PLACEHOLDER.matcher(raw).find()
        ? "; it has a placeholder that no shell or template has filled in"
        : "";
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
          .filter(ignored -> strict.getHost() != null && strict.getPort() <= LARGEST_PORT);
    } catch (IllegalArgumentException e) {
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
    return fault(
        "is \"%s\"; it must be %s"
            .formatted(Printable.escape(Redaction.of(raw)), rule + placeholderAdvice()));
  }

  /** The error for a problem, which continues a sentence that begins with the name. */
  public SettingsInvalid fault(String problem) {
    return locator.apply(name + " " + problem);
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
      return Optional.of(text).filter(ignored -> text.length() <= LONGEST_PATH).map(Path::of);
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }
}
