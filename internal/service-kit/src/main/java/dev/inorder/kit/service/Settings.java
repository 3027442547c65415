package dev.inorder.kit.service;

import dev.inorder.kit.text.Printable;
import dev.inorder.kit.text.Redaction;
import dev.inorder.kit.tls.Authorities;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads settings from environment variables. A variable that is unset or empty takes its default;
 * one that cannot be understood throws {@link SettingsInvalid}.
 */
public final class Settings {
  public static final String FILE_RULE = "a file path without ? or control characters";
  private static final int MOST_DAYS = 36_500;
  private static final int LONGEST_URL = 300;
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_\\[\\]-]+");

  private final Map<String, String> environment;
  private final Map<String, Origin> origins;
  private final Consumer<String> warnings;

  /**
   * The key that stands for a variable, in a file or among Spring properties. See {@link Setting}.
   */
  public record Origin(String name, Function<String, SettingsInvalid> locator) {}

  /** Prints warnings on standard error. */
  public Settings(Map<String, String> environment) {
    this(environment, warning -> System.err.println("inorder: " + Printable.escape(warning)));
  }

  public Settings(Map<String, String> environment, Consumer<String> warnings) {
    this(environment, Map.of(), warnings);
  }

  private Settings(
      Map<String, String> environment, Map<String, Origin> origins, Consumer<String> warnings) {
    this.environment = Map.copyOf(environment);
    this.origins = Map.copyOf(origins);
    this.warnings = warnings;
  }

  /** These settings with more variables, which replace those of the same names. */
  public Settings with(Map<String, String> variables) {
    var all = new HashMap<>(environment);
    all.putAll(variables);
    return new Settings(all, origins, warnings);
  }

  /** These settings, with errors that cite the given keys in place of their variables. */
  public Settings writtenAt(Map<String, Origin> keys) {
    return new Settings(environment, keys, warnings);
  }

  /** Whether a variable says anything. */
  public boolean has(String name) {
    return find(name).isPresent();
  }

  /** A variable, unless it is unset, blank, or a service link injected by Kubernetes. */
  public Optional<Setting> find(String name) {
    return Optional.of(given(name))
        .filter(setting -> !setting.text().isEmpty() && !setting.isServiceLink());
  }

  /** A variable, or its default. */
  public Setting get(String name, String otherwise) {
    return find(name).orElseGet(() -> option(name, otherwise));
  }

  /** A value from the command line, which is read like that of a variable. */
  public Setting option(String name, String value) {
    var origin = origins.getOrDefault(name, new Origin(name, SettingsInvalid::new));
    return new Setting(origin.name, value, warnings, origin.locator);
  }

  /** Every variable that was given as one, blank ones too, ordered by name. */
  List<Setting> allGiven() {
    return environment.keySet().stream()
        .filter(name -> !origins.containsKey(name))
        .sorted()
        .map(this::given)
        .toList();
  }

  /** Every variable that {@link #find} finds, ordered by name. */
  public List<Setting> all() {
    return allGiven().stream().flatMap(given -> find(given.name()).stream()).toList();
  }

  /** A host name or an address to bind to. */
  public String host(String name, String otherwise) {
    return text(name, otherwise, "a host name or an address", HOST);
  }

  /** A port; 0 for one that is free. */
  public int port(String name, int otherwise) {
    if (given(name).isServiceLink()) {
      given(name).warn("is a Kubernetes service link and is ignored; using port " + otherwise);
    }
    return integer(name, otherwise, 0, Setting.LARGEST_PORT);
  }

  /** A text that fits a pattern. */
  public String text(String name, String otherwise, String rule, Pattern pattern) {
    return read(
        name,
        otherwise,
        rule,
        value -> Optional.of(value).filter(text -> pattern.matcher(text).matches()));
  }

  /** An integer within bounds. */
  public int integer(String name, int otherwise, int least, int most) {
    return read(
        name,
        Integer.toString(otherwise),
        "an integer from " + least + " to " + most,
        value -> whole(value).filter(number -> least <= number && number <= most));
  }

  /** An integer within bounds, where one is given. */
  public Optional<Integer> optionalInteger(String name, int least, int most) {
    return has(name) ? Optional.of(integer(name, least, least, most)) : Optional.empty();
  }

  /** A time of whole days, up to a hundred years, where one is given. */
  public Optional<Duration> days(String name) {
    return optionalInteger(name, 1, MOST_DAYS).map(Duration::ofDays);
  }

  /** A file that SQLite can open under this name; its folder must exist or can be made. */
  public Path file(String name, String otherwise) {
    var setting = get(name, otherwise);
    return setting.path().filter(Settings::isPlain).orElseThrow(() -> setting.invalid(FILE_RULE));
  }

  /** The address of a service. */
  public URI url(String name, String otherwise) {
    var setting = get(name, otherwise);
    return setting
        .url()
        .filter(url -> url.toString().matches("https?://[^/?#@]+(/[^?#]*)?"))
        .filter(url -> url.toASCIIString().length() <= LONGEST_URL)
        .orElseThrow(() ->
            setting.invalid(
                "an http or https URL without credentials or query, of at most %d characters"
                    .formatted(LONGEST_URL)));
  }

  /** One of an enum's words, in any case. */
  public <E extends Enum<E>> E choice(String name, E otherwise) {
    var choices = List.of(otherwise.getDeclaringClass().getEnumConstants());
    return read(
        name,
        word(otherwise),
        "one of " + String.join(", ", choices.stream().map(Settings::word).toList()),
        value -> choices.stream().filter(each -> word(each).equalsIgnoreCase(value)).findFirst());
  }

  /** Numbers of a set, separated by commas. */
  public Set<Integer> numbers(String name, Set<Integer> otherwise, Set<Integer> allowed) {
    var words = new TreeSet<>(allowed).toString();
    return read(
        name,
        otherwise.stream().map(String::valueOf).reduce((a, b) -> a + "," + b).orElse(""),
        "a comma-separated list of numbers from " + words,
        value -> list(value, Settings::whole).filter(allowed::containsAll).map(TreeSet::new));
  }

  /** Values separated by commas; none unless given. */
  public <T> List<T> list(String name, String rule, Function<String, Optional<T>> parse) {
    return read(name, "", rule + ", separated by commas", value -> list(value, parse));
  }

  /**
   * What must not be shown: the value of the variable, or what the file holds that the same name
   * with {@code _FILE} names, and which is read again as it changes. Nothing where neither is set.
   */
  public <T> Optional<Supplier<T>> secret(
      String name, String rule, Function<String, Optional<T>> parse) {
    return readSecret(name, source -> new SecretFormat<>(source, rule, parse, Optional.empty()));
  }

  /** A list of {@link #secret}s, which becomes {@code none} when its file has none left. */
  public <T> Optional<Supplier<T>> secrets(
      String name, String rule, Function<String, Optional<T>> parse, T none) {
    return readSecret(name, source -> new SecretFormat<>(source, rule, parse, Optional.of(none)));
  }

  private <T> Optional<Supplier<T>> readSecret(
      String name, Function<String, SecretFormat<T>> formatOf) {
    var fileName = name + "_FILE";
    if (!has(fileName)) {
      // A blank value is an error here: a template that failed must not turn a protection off.
      if (given(name).raw().isEmpty() && given(fileName).raw().isEmpty()) {
        return Optional.empty();
      }
      var format = formatOf.apply(given(name).raw().isEmpty() ? fileName : name);
      var value = format.value(format.entries(given(name).text()));
      return Optional.of(() -> value);
    }
    if (has(name)) {
      throw new SettingsInvalid(name + " and " + fileName + " are both set; set only one of them");
    }
    var file =
        given(fileName)
            .path()
            .filter(Settings::isSafeToShow)
            .orElseThrow(() ->
                new SettingsInvalid(
                    "%s does not name an existing file; if its value is the secret itself, use %s"
                        .formatted(fileName, name)));
    try {
      return Optional.of(
          new SecretFile<>(
              file,
              formatOf.apply("%s (%s)".formatted(given(fileName).name(), file)),
              System::nanoTime));
    } catch (SettingsInvalid e) {
      throw given(fileName).locator().apply(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw unusable(fileName, file, e);
    }
  }

  /** A token in place of a path is neither a file nor inside a folder. */
  private static boolean isSafeToShow(Path file) {
    return Files.exists(file)
        || (file.getNameCount() > 1 && Files.isDirectory(file.resolveSibling(".")));
  }

  /** Reads a PEM file. */
  @FunctionalInterface
  public interface Pem<T> {
    T read(Path file) throws IOException, GeneralSecurityException;
  }

  /** What a PEM file holds. */
  public <T> T pem(String name, Pem<T> pem) {
    var file = file(name, "");
    try {
      return pem.read(file);
    } catch (IOException | GeneralSecurityException e) {
      throw unusable(name, file, e);
    }
  }

  /** The certificates that a client is to believe, if it is told any. */
  public Optional<Authorities> authorities(String name) {
    return has(name) ? Optional.of(pem(name, Authorities::read)) : Optional.empty();
  }

  private SettingsInvalid unusable(String name, Path file, Exception cause) {
    var reason =
        cause instanceof NoSuchFileException
            ? "no such file: " + cause.getMessage()
            : cause.toString();
    return given(name)
        .fault(
            "is \"%s\", which cannot be used: %s"
                .formatted(Redaction.of(file.toString()), Redaction.of(reason)));
  }

  private Setting given(String name) {
    return option(name, environment.getOrDefault(name, ""));
  }

  private <T> T read(
      String name, String otherwise, String rule, Function<String, Optional<T>> parse) {
    var setting = get(name, otherwise);
    return parse.apply(setting.text()).orElseThrow(() -> setting.invalid(rule));
  }

  private static <T> Optional<List<T>> list(String value, Function<String, Optional<T>> parse) {
    var parts = value.isEmpty() ? List.<String>of() : List.of(value.split(",", -1));
    var parsed = parts.stream().map(String::strip).flatMap(part -> parse.apply(part).stream());
    return Optional.of(parsed.toList()).filter(all -> all.size() == parts.size());
  }

  private static Optional<Integer> whole(String value) {
    return value.matches("[0-9]{1,9}") ? Optional.of(Integer.valueOf(value)) : Optional.empty();
  }

  public static boolean isPlain(Path path) {
    return path.toString().matches("(?!:)[^?\\x00-\\x1f]+");
  }

  private static String word(Enum<?> choice) {
    return choice.name().toLowerCase(Locale.ROOT);
  }

  /** A setting that has no meaning; the message is one line that names it and what is allowed. */
  public static class SettingsInvalid extends RuntimeException {
    public SettingsInvalid(String message) {
      super(message);
    }
  }
}
