package dev.inorder.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/** The current row of a result. A column is read by its name, or by its number from 1. */
public final class Row {
  private final ResultSet result;

  public Row(ResultSet result) {
    this.result = result;
  }

  /** Turns a row into what it means. */
  @FunctionalInterface
  public interface Reader<T> {
    T read(Row row);
  }

  public String text(int column) {
    return optionalText(column)
        .orElseThrow(() -> new IllegalStateException("column " + column + " is null"));
  }

  public String text(String column) {
    return text(number(column));
  }

  public Optional<String> optionalText(int column) {
    try {
      return Optional.ofNullable(result.getString(column));
    } catch (SQLException e) {
      throw new SqlFailure("column " + column, e);
    }
  }

  public Optional<String> optionalText(String column) {
    return optionalText(number(column));
  }

  public long integer(int column) {
    try {
      return result.getLong(column);
    } catch (SQLException e) {
      throw new SqlFailure("column " + column, e);
    }
  }

  public long integer(String column) {
    return integer(number(column));
  }

  /** Milliseconds since 1970 as an instant. */
  public Optional<Instant> time(int column) {
    try {
      long milliseconds = result.getLong(column);
      return result.wasNull() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(milliseconds));
    } catch (SQLException e) {
      throw new SqlFailure("column " + column, e);
    }
  }

  public Optional<Instant> time(String column) {
    return time(number(column));
  }

  public boolean flag(int column) {
    try {
      return result.getBoolean(column);
    } catch (SQLException e) {
      throw new SqlFailure("column " + column, e);
    }
  }

  public boolean flag(String column) {
    return flag(number(column));
  }

  private int number(String column) {
    try {
      return result.findColumn(column);
    } catch (SQLException e) {
      throw new SqlFailure("column " + column, e);
    }
  }
}
