package dev.inorder.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.SourceId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.service.Storage;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A consumer has one database per source. Finds the one that belongs to a producer. */
public final class Sources {
  /** Another role can create a schema of that name, but not with a table of the same owner. */
  private static final String FIRST_SCHEMA_IF_HAS_SOURCE =
      """
      SELECT quote_ident(current_schema()) FROM pg_class AS other
      JOIN pg_namespace ON pg_namespace.oid = other.relnamespace
      WHERE nspname = current_schema() || '_' || replace(?, '-', '_') AND relname = 'identity'
      AND (relowner = to_regrole(quote_ident(current_user))
        OR pg_has_role(relowner, (SELECT relowner FROM pg_class WHERE oid = to_regclass('identity')), 'MEMBER'))\
      """;

  private Sources() {}

  /** The additional sources that have a file, or only its lock file, beside the first one. */
  public static List<SourceId> beside(Path first) {
    var folder = first.toAbsolutePath().resolveSibling(".");
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    var prefix = first.getFileName() + ".";
    return DatabaseUnusable.ifFails(
        "failed to list the files beside " + first,
        () -> {
          try (var files = Files.list(folder)) {
            return files
                .map(file -> file.getFileName().toString())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()).replaceFirst("\\.lock$", ""))
                .sorted()
                .distinct()
                .flatMap(name -> SourceId.parse(name).stream())
                .toList();
          }
        });
  }

  /** The file of an additional source. */
  public static Path file(Path first, SourceId source) {
    return Path.of(first + "." + source);
  }

  /** The database of the producer's source, if that is an additional one. */
  static Optional<Storage> additional(
      FrozenDatabase producer, Storage firstDb, FrozenDatabase first) {
    return idOf(producer)
        .filter(id -> !sourceOf(first).equals(Optional.of(id)))
        .flatMap(id -> additional(firstDb, first, id));
  }

  private static Optional<Storage> additional(Storage firstDb, FrozenDatabase first, SourceId id) {
    return switch (firstDb) {
      case Storage.LocalFile(var file) ->
          beside(file).contains(id) ? Optional.of(firstDb.beside(id.value())) : Optional.empty();
      case Storage.Server(var url, _) ->
          text(first, FIRST_SCHEMA_IF_HAS_SOURCE, id.value())
              .map(schema -> URLEncoder.encode(schema, UTF_8))
              .map(schema -> url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema)
              .map(place -> new Storage.Server(place).beside(id.value()));
    };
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
    } catch (DatabaseUnusable _) {
      return Optional.empty();
    }
  }

  static Optional<String> text(FrozenDatabase database, String sql, String... arguments) {
    try (var rows = database.rows(sql, row -> row.text(1), arguments)) {
      return rows.present();
    }
  }
}
