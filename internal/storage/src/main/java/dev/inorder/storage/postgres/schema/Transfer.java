package dev.inorder.storage.postgres.schema;

import static java.util.stream.Collectors.joining;

import dev.inorder.kit.database.ByteBudget;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Brings the rows of a SQLite database into an empty one on a server. Each page of rows is a
 * transaction, and goes on behind the last row that is there.
 *
 * <p>The columns are those that a table has on both sides. This is the one place whose statements
 * are put together, out of the names of tables and columns alone.
 *
 * @param told what is done, in lines for people
 */
public record Transfer(Database from, Database to, Beginning beginning, Consumer<String> told) {
  private static final int KEYS_PER_PAGE = 1_000;

  private static final String COLUMNS =
      """
      SELECT attname FROM pg_attribute
      WHERE attrelid = to_regclass(format('%I.%I', current_schema(), CAST(? AS text)))
      AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum\
      """;

  /** A table, or the tables that a view reads. */
  private static final String STORAGE =
      """
      SELECT relname FROM pg_class WHERE relkind = 'r' AND (oid = to_regclass(?1) OR oid IN (
        SELECT refobjid FROM pg_depend JOIN pg_rewrite ON pg_rewrite.oid = objid
        WHERE classid = 'pg_rewrite'::regclass AND ev_class = to_regclass(?1)
      ))\
      """;

  private static final String HAS_COLUMN = "SELECT 1 FROM pragma_table_info(?) WHERE name = ?";
  private static final String KEYS =
      "SELECT name, type FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk";
  private static final String IS_VIEW =
      "SELECT 1 FROM sqlite_schema WHERE type = 'view' AND name = ?";
  private static final String COUNT = "SELECT count(*) FROM ";
  private static final String PAGE = "SELECT json_group_array(json_object(%s)) FROM (%s)";
  private static final String WRITE =
      """
      INSERT INTO %1$s (%2$s)
      SELECT %2$s FROM json_populate_recordset(CAST(NULL AS %1$s), CAST(? AS json))\
      """;

  /** Turns off the triggers that would raise a sequence after every page. */
  private static final String HAS_POSITIONS = "SET LOCAL inorder.has_position = 'on'";

  /** What is done with rows that an earlier transfer brought. */
  public enum Beginning {
    /** They stay, since nothing has changed in the file. */
    GO_ON,
    ANEW
  }

  /**
   * A table, and how it is gone through.
   *
   * @param from its name, or that of a view of the same rows, in the file
   * @param last the last key that is there already, or one before the first
   * @param page the rows behind a key, up to a number of keys, in the order of the keys
   */
  private record Table(String from, String into, String last, String page) {

    /** One whose key is a text, or a number from 0 on. */
    static Table byKey(String name, Key key) {
      boolean isText = key.type.equals("TEXT");
      return new Table(
          name,
          name,
          "SELECT coalesce(max(%s), %s) FROM %s".formatted(key.name, isText ? "''" : "-1", name),
          "SELECT * FROM %1$s WHERE %2$s > %3$s ORDER BY %2$s LIMIT ?"
              .formatted(name, key.name, isText ? "?" : "CAST(? AS INTEGER)"));
    }

    /** One with a composite key, which is passed as a JSON array. */
    static Table byColumns(String name, List<String> keys) {
      var key = String.join(", ", keys);
      var last = IntStream.range(0, keys.size()).mapToObj("?1 ->> %d"::formatted);
      return new Table(
          name,
          name,
          "SELECT coalesce((SELECT CAST(json_build_array(%s) AS text) FROM %s ORDER BY %s DESC LIMIT 1), '%s')"
              .formatted(
                  key, name, String.join(" DESC, ", keys), Collections.nCopies(keys.size(), -1)),
          "SELECT * FROM %1$s WHERE (%2$s) > (%3$s) ORDER BY %2$s LIMIT ?2"
              .formatted(name, key, last.collect(joining(", "))));
    }

    /** The archive, of which the file has a row for each flow. */
    static Table archive() {
      return new Table(
          "builtin_archived",
          "archive",
          "SELECT coalesce(max(flow_id), '') FROM archive",
          """
          SELECT * FROM builtin_archived WHERE flow_id IN (
            SELECT flow_id FROM archive WHERE flow_id > ? ORDER BY flow_id LIMIT ?
          )\
          """);
    }
  }

  /**
   * Copies every table of the server's schema that the file also has, in order of creation, so that
   * referenced rows come first. Each needs a primary key; a key named {@code one} marks a
   * single-row table. A table that was replaced by a view is filled through the view. A view in the
   * file is copied by its first column, which must be a number.
   */
  public void copy(Schema ofServer) {
    for (var names : Requirements.tablesByFirstName(ofServer).entrySet()) {
      var table = names.getKey();
      if (table.equals("identity")) {
        continue; // Setup writes the new database's own.
      }
      var keys =
          from.read(view -> view.list(KEYS, row -> new Key(row.text(1), row.text(2)), table));
      if (keys.size() == 1) {
        copy(table, keys.getFirst());
      } else if (keys.size() > 1) {
        bring(Table.byColumns(table, keys.stream().map(Key::name).toList()));
      } else if (from.read(view -> view.exists(IS_VIEW, table))) {
        copy(table, new Key(columns(table, table).getFirst(), "INTEGER"));
      } else if (!columns(table, table).isEmpty()) {
        throw new IllegalStateException(table + " has no primary key");
      }
    }
    to.write(tx -> {
      Sequences.catchUp(tx, ofServer);
      return true;
    });
  }

  private record Key(String name, String type) {}

  private void copy(String table, Key key) {
    if (key.name().equals("one")) {
      bringRow(table);
    } else if (table.equals("archive")) {
      bring(Table.archive());
    } else {
      bring(Table.byKey(table, key));
    }
  }

  /**
   * Brings all rows of a table.
   *
   * @throws DatabaseUnusable if there are not as many as in the file then
   */
  private void bring(Table table) {
    var columns = columns(table.from, table.into);
    // Rewriting incarnations is not idempotent, so a resumed run copies that small table again.
    boolean hasIncarnation = columns.contains("incarnation");
    if (beginning == Beginning.ANEW || hasIncarnation) {
      // With all that refers to it, which comes behind it.
      var tables = to.read(view -> view.list(STORAGE, row -> row.text(1), table.into));
      to.write(tx -> tx.change("TRUNCATE %s CASCADE".formatted(String.join(",", tables))));
    }
    var write = WRITE.formatted(table.into, String.join(", ", columns));
    for (var page = page(table, columns); !page.equals("[]"); page = page(table, columns)) {
      var rows = page;
      to.write(tx -> {
        tx.defer(HAS_POSITIONS);
        return tx.change(write, rows);
      });
    }
    if (hasIncarnation) {
      takeIncarnation(table.into);
    }
    requireAll(table);
  }

  /** Brings the row of a table that always has one. */
  private void bringRow(String table) {
    var columns = columns(table, table);
    var read = PAGE.formatted(named(columns), "SELECT * FROM " + table);
    var row = from.read(view -> view.one(read, found -> found.text(1)));
    to.write(tx -> {
      tx.change("DELETE FROM %s WHERE one = 1".formatted(table));
      return tx.change(WRITE.formatted(table, String.join(", ", columns)), row);
    });
  }

  /**
   * Has a table name the new database where it names the old one. Where it names another, the old
   * one was a copy that nobody has served yet, and the new one is that as well.
   */
  private void takeIncarnation(String table) {
    var sql =
        """
        UPDATE %s SET incarnation = CASE incarnation WHEN ? THEN ? ELSE 'before ' || incarnation END\
        """
            .formatted(table);
    to.write(tx -> tx.change(sql, from.incarnation(), to.incarnation()));
  }

  /** The next rows as a JSON array, within a byte budget. */
  private String page(Table table, List<String> columns) {
    var bytes = columns.stream().map("coalesce(octet_length(%s), 0)"::formatted);
    var measure = "SELECT %s FROM (%s)".formatted(bytes.collect(joining(" + ")), table.page);
    var read = PAGE.formatted(named(columns), table.page);
    var last = to.read(view -> view.one(table.last, row -> row.text(1)));
    return from.read(view -> {
      var sizes = view.list(measure, row -> row.integer(1), last, KEYS_PER_PAGE);
      int keys = Math.min(KEYS_PER_PAGE, new ByteBudget().take(sizes, Long::longValue).size());
      return view.one(read, row -> row.text(1), last, keys);
    });
  }

  private void requireAll(Table table) {
    long there = from.read(view -> view.one(COUNT + table.from, row -> row.integer(1)));
    long here = to.read(view -> view.one(COUNT + table.into, row -> row.integer(1)));
    if (there != here) {
      throw new DatabaseUnusable(
          "table %s has %d rows in the SQLite file, but %d were copied"
              .formatted(table.into, there, here));
    }
    told.accept("%s: %,d".formatted(table.into, here));
  }

  private List<String> columns(String source, String target) {
    var columns = to.read(view -> view.list(COLUMNS, row -> row.text(1), target));
    return from.read(view ->
        columns.stream().filter(column -> view.exists(HAS_COLUMN, source, column)).toList());
  }

  private static String named(List<String> columns) {
    return columns.stream().map("'%1$s', %1$s"::formatted).collect(joining(", "));
  }
}
