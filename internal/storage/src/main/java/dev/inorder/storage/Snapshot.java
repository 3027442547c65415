package dev.inorder.storage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One consistent state of the database, for as long as the work that was given it runs.
 *
 * <p>A parameter of a statement is {@code ?}, or {@code ?1} where one argument is needed several
 * times. Arguments are texts, integers and flags; an optional one is null where it is empty. A
 * collection of texts is for {@code IN (?)}; as any other it becomes a JSON array, for {@code
 * json_each}. On PostgreSQL, {@code ?1::text[]} and {@code ?1::bigint[]} take a Java array.
 *
 * <p>{@code LIMIT (SELECT ?)} hides a limit from PostgreSQL, which then reads an index in order. If
 * it expected fewer rows than a visible limit, it would read and sort all that match.
 */
public interface Snapshot {
  Dialect dialect();

  /**
   * For frequent transactions whose plans do not depend on their arguments. Once a table has grown,
   * PostgreSQL takes its earlier plans to be cheaper and plans every execution again.
   */
  default void reusePlans() {}

  /**
   * For transactions that read the first rows of a queue. A backlog outgrows the statistics, and
   * PostgreSQL would read and sort all of it.
   */
  default void followIndexes() {
    if (dialect() == Dialect.POSTGRES) {
      var _ =
          listLater(
              "SELECT set_config('enable_sort', 'off', true), set_config('enable_bitmapscan', 'off', true)",
              ignored -> true);
    }
  }

  /** The first row of a query, if it has one. */
  <T> Optional<T> find(String sql, Row.Reader<T> reader, Object... arguments);

  /** Every row of a query; the query bounds how many that are. */
  <T> List<T> list(String sql, Row.Reader<T> reader, Object... arguments);

  /**
   * Like {@link #list}, but PostgreSQL gets the query with the next statement or with the commit,
   * which saves a round trip. Asking for the rows before that sends it.
   */
  default <T> Supplier<List<T>> listLater(String sql, Row.Reader<T> reader, Object... arguments) {
    var rows = list(sql, reader, arguments);
    return () -> rows;
  }

  /** The first row of a query that always has one. */
  default <T> T one(String sql, Row.Reader<T> reader, Object... arguments) {
    return find(sql, reader, arguments).orElseThrow();
  }

  /** Whether a query has a row. */
  default boolean exists(String sql, Object... arguments) {
    return find(sql, ignored -> true, arguments).isPresent();
  }

  /** A key and a value from every row of a query. Of rows with equal keys the last one counts. */
  default <K, V> Map<K, V> map(
      String sql, Row.Reader<K> key, Row.Reader<V> value, Object... arguments) {
    Map<K, V> map = new HashMap<>();
    for (var entry : list(sql, row -> Map.entry(key.read(row), value.read(row)), arguments)) {
      map.put(entry.getKey(), entry.getValue());
    }
    return map;
  }

  /**
   * A PostgreSQL snapshot: no transaction from {@code next} on has ended, nor have the open ones.
   */
  record Visibility(long next, List<Long> open) {
    /** Reads the text of {@code pg_current_snapshot()}. */
    public static Visibility parse(String snapshot) {
      var parts = snapshot.split(":", -1);
      var open = Stream.of(parts[2].split(",", -1)).filter(id -> !id.isEmpty());
      return new Visibility(Long.parseLong(parts[1]), open.map(Long::valueOf).toList());
    }

    /** How many transactions with IDs below a bound have not ended. */
    public long openBelow(long bound) {
      return open.stream().filter(id -> id < bound).count() + Math.max(0, bound - next);
    }
  }
}
