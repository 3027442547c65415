package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Reads {@code PRODUCER_DB} or {@code CONSUMER_DB}. Its default is a SQLite file that is created if
 * it is missing, so a mistake here must stop the start: the service would look healthy without any
 * of its data. All faults are {@link SettingsInvalid}.
 */
public record DatabaseVariable(Settings settings, String name) {
  private static final byte[] SQLITE_HEADER = "SQLite format 3\0".getBytes(US_ASCII);
  private static final Pattern URL = Pattern.compile("(?is)(jdbc:)?postgres(ql)?(\\+\\w+)?:.*");

  /** Other text in a file is more likely a password than a path. */
  private static final Pattern SQLITE_PATH =
      Pattern.compile("(?i)((jdbc:)?sqlite3?:)?[^=@:]+\\.(db|sqlite3?)");

  /** Whether the variable or its {@code _FILE} variant has a value. */
  public boolean isSet() {
    return settings.has(name) || settings.has(fileVariable());
  }

  /** The value of the variable, or else the line in the file, or else the default. */
  public Setting read(String otherwise) {
    if (settings.has(name) && settings.has(fileVariable())) {
      throw new SettingsInvalid(
          "%s and %s are both set; set only one of them".formatted(name, fileVariable()));
    }
    return settings
        .find(name)
        .or(() -> settings.find(fileVariable()).map(this::fromFile))
        .orElseGet(() -> orDefault(settings.get(name + "_DEFAULT", otherwise).raw()));
  }

  /** The default, unless the environment shows an attempt to name another database. */
  public Setting orDefault(String path) {
    VariableNames.refuseUnknown(
        settings.allGiven(), name.replaceFirst("DB$", ".*") + "|INORDER_(DB|DATABASE).*");
    for (var given : settings.allGiven()) {
      if (given.name().equals(name) || given.name().equals(fileVariable())) {
        throw given.fault("is empty; give it a value, or unset it to use the SQLite file " + path);
      }
    }
    return settings.option(name, path);
  }

  private Setting fromFile(Setting variable) {
    var file =
        variable
            .path()
            .filter(Files::exists)
            .orElseThrow(() ->
                new SettingsInvalid(
                    "%s does not name an existing file that holds the database's URL; for the URL itself or a SQLite database, use %s"
                        .formatted(variable.name(), name)));
    return inFile(variable.name(), file);
  }

  /**
   * The only line of a file, apart from comments. No error quotes it.
   *
   * @param source the variable or key that names the file
   */
  public Setting inFile(String source, Path file) {
    var place = "%s (%s)".formatted(source, file);
    var lines =
        text(place, file)
            .lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (lines.stream().anyMatch(TextFile::isMalformed)) {
      throw new SettingsInvalid(place + " " + TextFile.NOT_UTF_8);
    }
    var value = settings.option(place, lines.size() == 1 ? lines.getFirst() : "");
    if (!isUrl(value.text()) && !SQLITE_PATH.matcher(value.text()).matches()) {
      throw new SettingsInvalid(
          "%s %s; it must hold one line such as postgres://USER:PASSWORD@HOST/DATABASE. For a SQLite database, use %s"
              .formatted(
                  place,
                  lines.isEmpty() ? "is empty" : "is not a file with a database's URL",
                  name));
    }
    return value;
  }

  /** Whether a text is meant as a PostgreSQL URL. */
  public static boolean isUrl(String text) {
    return URL.matcher(text).matches();
  }

  private String text(String place, Path file) {
    try {
      if (isSqlite(file)) {
        throw new SettingsInvalid(
            "%s is a SQLite database, but must be a text file that holds the database's URL; use %s instead"
                .formatted(place, name));
      }
      return TextFile.read(file);
    } catch (IOException e) {
      throw new SettingsInvalid("%s cannot be read: %s".formatted(place, e));
    }
  }

  private static boolean isSqlite(Path file) throws IOException {
    // A pipe can be read only once.
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (var in = Files.newInputStream(file)) {
      return Arrays.equals(in.readNBytes(SQLITE_HEADER.length), SQLITE_HEADER);
    }
  }

  private String fileVariable() {
    return name + "_FILE";
  }
}
