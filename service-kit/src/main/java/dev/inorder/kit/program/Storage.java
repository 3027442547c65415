package dev.inorder.kit.program;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.postgres.PostgresDatabase;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Where a service keeps a database. */
public sealed interface Storage {

  /**
   * What a text names: the URL of a PostgreSQL database, or a file.
   *
   * @throws SettingsInvalid if it is neither
   */
  static Storage of(String text) {
    return new Setting("the database", text, _ -> {}).storage();
  }

  /**
   * The place of another database of the service, named after this one and after what it is for.
   */
  Storage beside(String name);

  /** In a file of SQLite's that the service has for itself. */
  record LocalFile(Path path) implements Storage {
    @Override
    public Storage beside(String name) {
      return new LocalFile(Path.of(path + "." + name));
    }

    @Override
    public String toString() {
      return path.toString();
    }
  }

  /**
   * In a schema on a PostgreSQL server, for any number of services.
   *
   * @param url as its driver takes it; without {@code currentSchema} it is that of the user, or
   *     {@code public}
   */
  record Server(String url) implements Storage {
    private static final Pattern SCHEMA = Pattern.compile("([?&]currentSchema=)([^&]*)");

    /** PostgreSQL cuts longer ones. */
    private static final int LONGEST_SCHEMA = 63;

    @Override
    public Storage beside(String name) {
      var schema = SCHEMA.matcher(url);
      if (!schema.find()) {
        throw new IllegalStateException("the URL names no schema");
      }
      var other = schema.group(2) + "_" + name.replace('-', '_');
      if (other.length() > LONGEST_SCHEMA) {
        throw new DatabaseUnusable(
            "the schema %s cannot be made: its name may have %d characters"
                .formatted(other, LONGEST_SCHEMA));
      }
      return new Server(schema.replaceFirst("$1" + other));
    }

    @Override
    public String toString() {
      return PostgresDatabase.name(url);
    }
  }
}
