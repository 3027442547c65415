package dev.inorder.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.Ledger;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.files.Links;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A consumer has one database per source. Those beside the first have a key: an upstream's name, or
 * else the source's ID.
 */
public final class Sources {
  /** Another role can create a schema of that name, but not with a table of the same owner. */
  private static final String IDS_BESIDE =
      """
      SELECT replace(substr(nspname, length(current_schema()) + 2), '_', '-') FROM pg_class AS other
      JOIN pg_namespace ON pg_namespace.oid = other.relnamespace
      WHERE starts_with(nspname, current_schema() || '_') AND relname = 'identity'
      AND (relowner = to_regrole(quote_ident(current_user))
        OR pg_has_role(relowner, (SELECT relowner FROM pg_class WHERE oid = to_regclass('identity')), 'MEMBER'))\
      """;

  private Sources() {}

  /**
   * The keys of the sources that the first file lists, or that have a file beside it. A listed one
   * may have no file, and one with an ID may have only its lock file.
   */
  public static List<String> beside(Path first) {
    var keys = new TreeSet<>(filesBeside(first));
    keys.addAll(inspect(new Storage.LocalFile(first), Sources::names).orElse(List.of()));
    return List.copyOf(keys);
  }

  /** The same on either engine, for a first database that is open. */
  static List<String> beside(Storage firstDb, FrozenDatabase first) {
    var keys = new TreeSet<>(names(first));
    keys.addAll(
        switch (firstDb) {
          case Storage.LocalFile(var file) -> filesBeside(file);
          case Storage.Server ignored ->
              texts(first, IDS_BESIDE).stream().filter(Sources::isId).toList();
        });
    return List.copyOf(keys);
  }

  /**
   * A restored first database may not list a name yet, so a file that knows its name counts too.
   */
  private static List<String> filesBeside(Path first) {
    return Links.suffixes(first).stream()
        .map(suffix -> suffix.replaceFirst("\\.lock$", ""))
        .distinct()
        .filter(key -> isId(key) || isNamedFile(first, key))
        .toList();
  }

  /** Opening a lock file or a log would drop the locks that this process has on it. */
  private static boolean isNamedFile(Path first, String key) {
    return ServiceName.isValid(key)
        && !key.matches("lock|.*-(wal|shm|journal)")
        && inspect(new Storage.LocalFile(file(first, key)), Sources::nameOf)
            .equals(Optional.of(Optional.of(key)));
  }

  /** The file of an additional source. */
  public static Path file(Path first, String key) {
    return Links.beside(first, key);
  }

  static Storage storage(Storage firstDb, FrozenDatabase first, String key) {
    if (firstDb instanceof Storage.Server(var url, var pools)) {
      var schema =
          URLEncoder.encode(
              text(first, "SELECT quote_ident(current_schema())").orElseThrow(), UTF_8);
      return new Storage.Server(url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema)
          .beside(key);
    }
    return firstDb.beside(key);
  }

  /** The database of the producer's source, if that is an additional one. */
  static Optional<Storage> additional(
      FrozenDatabase producer, Storage firstDb, FrozenDatabase first) {
    return idOf(producer)
        .filter(id -> !sourceOf(first).equals(Optional.of(id)))
        .flatMap(id ->
            beside(firstDb, first).stream()
                .filter(key ->
                    sourceOf(key, () -> storage(firstDb, first, key)).equals(Optional.of(id)))
                .findFirst())
        .map(key -> storage(firstDb, first, key));
  }

  /** The producer that an additional source belongs to, if that is known. */
  static Optional<SourceId> sourceOf(String key, Supplier<Storage> storage) {
    return SourceId.parse(key)
        .or(() -> inspect(storage.get(), source -> sourceOf(source)).flatMap(id -> id));
  }

  static boolean isId(String key) {
    return SourceId.parse(key).isPresent();
  }

  /** The named sources that a first database lists. */
  static List<String> names(FrozenDatabase first) {
    try {
      return first.hasColumn("named_source", "name")
          ? texts(first, "SELECT name FROM named_source")
          : List.of();
    } catch (DatabaseUnusable e) {
      // The check reports the damage.
      return List.of();
    }
  }

  static Optional<String> nameOf(FrozenDatabase source) {
    return source.hasColumn("source", "name")
        ? text(source, "SELECT name FROM source WHERE name IS NOT NULL")
            .filter(ServiceName::isValid)
        : Optional.empty();
  }

  /** Reads something from a consumer's database, unless it is unusable. */
  private static <T> Optional<T> inspect(Storage storage, Function<FrozenDatabase, T> read) {
    try (var database = LedgerCheck.freeze(storage, ConsumerRows.APPLICATION_ID, Map.of())) {
      return Optional.of(read.apply(database));
    } catch (DatabaseUnusable e) {
      return Optional.empty();
    }
  }

  private static List<String> texts(FrozenDatabase database, String sql) {
    List<String> texts = new ArrayList<>();
    Ledger.forEach(database.rows(sql, row -> row.text(1)), texts::add);
    return texts;
  }

  /** Reports a consumer's database that is another producer's, and returns whether it is. */
  static boolean reportMismatch(FrozenDatabase producer, FrozenDatabase consumer, Report report) {
    var own = idOf(producer);
    var found = sourceOf(consumer);
    if (own.isEmpty() || found.isEmpty() || own.equals(found)) {
      return false;
    }
    report.add(
        Fault.Kind.UNKNOWN_SOURCE,
        consumer.name(),
        "it belongs to source %s, and there is no database for the producer's source %s"
            .formatted(found.get(), own.get()));
    return true;
  }

  /** Empty also if the row is unreadable, which the check then reports as damage. */
  static Optional<SourceId> idOf(FrozenDatabase producer) {
    return id(producer, "SELECT id FROM identity");
  }

  /** Empty until a relay or an operator has named it. */
  static Optional<SourceId> sourceOf(FrozenDatabase consumer) {
    return id(consumer, "SELECT source FROM source WHERE source IS NOT NULL");
  }

  private static Optional<SourceId> id(FrozenDatabase database, String sql) {
    try {
      return text(database, sql).flatMap(SourceId::parse);
    } catch (DatabaseUnusable e) {
      return Optional.empty();
    }
  }

  static Optional<String> text(FrozenDatabase database, String sql) {
    return database.find(sql, row -> row.text(1));
  }
}
