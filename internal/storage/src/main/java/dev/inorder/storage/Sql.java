package dev.inorder.storage;

/** A statement that is written differently for each engine. */
public record Sql(String sqlite, String postgres) {
  /** The same statement on another table or view, whose name replaces each {@code %1$s}. */
  public static Sql on(String template, String sqliteTable, String postgresTable) {
    return new Sql(template.formatted(sqliteTable), template.formatted(postgresTable));
  }

  public String in(Snapshot view) {
    return view.dialect() == Dialect.SQLITE ? sqlite : postgres;
  }
}
