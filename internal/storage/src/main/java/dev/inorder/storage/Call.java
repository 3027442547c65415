package dev.inorder.storage;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A statement with its arguments, and what receives its rows or its update count. */
public record Call(String sql, List<Object> arguments, Consumer<Row> rows, IntConsumer count) {
  /** A statement whose result is ignored. */
  public static Call of(String sql, Object... arguments) {
    return query(sql, ignored -> {}, arguments);
  }

  public static Call query(String sql, Consumer<Row> rows, Object... arguments) {
    return new Call(sql, List.of(arguments), rows, ignored -> {});
  }
}
