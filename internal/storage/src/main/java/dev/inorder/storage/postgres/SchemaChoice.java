package dev.inorder.storage.postgres;

import static java.util.stream.Collectors.joining;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one schema that holds a service's tables.
 *
 * @param searchPath begins with that schema; users' triggers may need the rest
 */
record SchemaChoice(String name, String searchPath) {
  private static final Pattern ELEMENT = Pattern.compile("(?:\"[^\"]*\"|[^,\"])+");
  private static final Pattern PART = Pattern.compile("\"((?:[^\"]|\"\")*)\"|[A-Z]");
  private static final String USE = "SELECT set_config('search_path', ?, true)";
  private static final String DEFAULT_PATH = "SELECT current_setting('search_path')";

  /** The schemas on the search path whose table {@code identity} is Inorder's, and not a user's. */
  private static final String INSTALLED =
      """
      SELECT nspname FROM unnest(current_schemas(false)) WITH ORDINALITY AS path (nspname, rank)
      WHERE EXISTS (
        SELECT 1 FROM pg_constraint WHERE conname = 'identity_is_one_row'
        AND conrelid = to_regclass(quote_ident(nspname) || '.identity')
      ) ORDER BY rank\
      """;

  /**
   * Takes the first schema on the path that has the service's tables, or else the one in which to
   * create them, and uses it for the rest of the transaction.
   */
  static SchemaChoice resolve(Snapshot tx, PostgresUrl url, int service) {
    var path =
        url.searchPath()
            .map(given -> names(given).stream().map(SchemaChoice::quote).collect(joining(",")))
            .orElseGet(() -> tx.one(DEFAULT_PATH, row -> row.text(1)));
    tx.find(USE, ignored -> true, path);
    var named = names(path).stream().filter(name -> !name.matches("|\\$user")).findFirst();
    var name =
        installed(tx, service)
            .or(() ->
                named.filter(
                    ignored -> url.searchPath().isPresent() && !path.startsWith("\"$user\"")))
            .or(() -> tx.one("SELECT current_schema()", row -> row.optionalText(1)))
            .or(() -> named)
            .orElseThrow(() ->
                new DatabaseUnusable(
                    "the search path names no schema; add currentSchema=NAME to the URL"));
    var truncated = tx.one("SELECT CAST(? AS name)", row -> row.text(1), name);
    var choice = new SchemaChoice(truncated, quote(name) + "," + path);
    tx.find(USE, ignored -> true, choice.searchPath);
    return choice;
  }

  /** For messages about one of several schemas in a database. */
  String describe(String url) {
    return "%s (schema %s)".formatted(PostgresUrl.name(url), name);
  }

  /** The first schema on the current search path that has the tables of a service. */
  static Optional<String> installed(Snapshot tx, int service) {
    var isOfService = "SELECT 1 FROM identity WHERE service = ?";
    var path = tx.one(DEFAULT_PATH, row -> row.text(1));
    var found = Optional.<String>empty();
    for (var schema : tx.list(INSTALLED, row -> row.text(1)).reversed()) {
      tx.find(USE, ignored -> true, quote(schema));
      if (tx.exists("SELECT 1 WHERE has_table_privilege('identity', 'SELECT')")
          && tx.exists(isOfService, service)) {
        found = Optional.of(schema);
      }
    }
    tx.find(USE, ignored -> true, path);
    return found;
  }

  /** Whether the schema has the tables of any service. */
  boolean isInstalled(Snapshot tx) {
    return tx.list(INSTALLED, row -> row.text(1)).contains(name);
  }

  /** The names in a search path. As in PostgreSQL, what is not quoted is folded to lower case. */
  static List<String> names(String searchPath) {
    return ELEMENT
        .matcher(searchPath)
        .results()
        .map(found -> unquote(found.group().strip()))
        .toList();
  }

  static String quote(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  private static String unquote(String name) {
    return PART.matcher(name)
        .replaceAll(part ->
            part.group(1) == null
                ? part.group().toLowerCase(Locale.ROOT)
                : Matcher.quoteReplacement(part.group(1).replace("\"\"", "\"")));
  }
}
