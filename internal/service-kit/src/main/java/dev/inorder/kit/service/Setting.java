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

  /** What a shell, a template engine or the reader of an example should have replaced. */
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$[A-Za-z_{(]|\\{[{%\\w]|%[A-Za-z_]\\w+%|<[^<>/]+>|`");

  /** Part of a URL, a connection string or a line of an env file. */
  private static final Pattern PUNCTUATION = Pattern.compile("[:;=@\"\\\\]| #");

  /** An unset variable, or a URL without its scheme or colon. */
  private static final Pattern NOT_A_DATABASE =
      Pattern.compile("(?is)null|nil|none|undefined|(\\w*//|localhost/|\\d+(\\.\\d+){3}/|').*");

  /** Creates a variable or an option, whose name suffices to find it. */
  public Setting(String name, String raw, Consumer<String> warnings) {
    this(name, raw, warnings, SettingsInvalid::new);
  }

  /** Without the white space and the pair of quotes that env files leave around a value. */
  public String text() {
    var text = PADDING.matcher(raw).replaceAll("");
    return QUOTED.matcher(text).matches() ? text.substring(1, text.length() - 1).strip() : text;
  }

  /** The path, without a scheme and with the home folder expanded. */
  public Optional<Path> path() {
    return path(Path.of(""));
  }

  /** The same, relative to a folder. */
  public Optional<Path> path(Path folder) {
    var text = FILE_SCHEME.matcher(text()).replaceFirst("");
    var home = HOME.matcher(text);
    var expanded = home.lookingAt() ? homeFolder() + text.substring(home.end()) : text;
    return toPath(expanded)
        .filter(ignored -> !expanded.contains("://") && !expanded.matches("(?s)~\\w+/.*"))
        .map(folder::resolve)
        .filter(path -> !PLACEHOLDER.matcher(missingPart(path)).find());
  }

  /**
   * The path of a SQLite database or its folder. A missing one will be created, so it must have a
   * plain name.
   */
  public Optional<Path> databasePath(Path folder) {
    var path = path(folder);
    if (!path.equals(toPath(raw).map(folder::resolve))) {
      refuseLiteralDatabase(folder);
    }
    return path.filter(file ->
        isDatabase(file)
            || !(PUNCTUATION.matcher(missingPart(file)).find()
                || NOT_A_DATABASE.matcher(text()).matches()));
  }

  /** Refuses a value that is also the exact name of a database, which another one would replace. */
  public void refuseLiteralDatabase(Path folder) {
    if (!raw.isEmpty()
        && toPath(raw).map(folder::resolve).filter(Setting::isDatabase).isPresent()) {
      throw fault(
          "is the exact name of an existing database, but is not read that way, because of its quotes, spaces, scheme, ~ or $; stop the service, move the database's files to a plain path, and write that path");
    }
  }

  /** A database that was lost or migrated leaves its lock file. */
  private static boolean isDatabase(Path file) {
    return Files.exists(file) || Files.exists(Path.of(file + ".lock"));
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
