package dev.inorder.kit.database;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The statements of one connection, each compiled once. Every SQL text is a constant of a class.
 * Those who have the connection say where a transaction begins and ends.
 */
public final class Statements implements Transaction {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern PARAMETER = Pattern.compile("\\?(\\d*)");

  private final Connection connection;
  private final Dialect dialect;
  private final Map<String, Compiled> compiled = new HashMap<>();

  public Statements(Connection connection, Dialect dialect) {
    this.connection = connection;
    this.dialect = dialect;
  }

  /**
   * A statement that the connection knows.
   *
   * @param parameters which argument each parameter stands for, by its place from 0
   */
  private record Compiled(PreparedStatement statement, List<Integer> parameters) {
    void bind(Object... arguments) throws SQLException {
      int index = 0;
      for (int argument : parameters) {
        index++;
        Statements.bind(statement, index, arguments[argument]);
      }
    }
  }

  @Override
  public <T> Optional<T> find(String sql, Row.Reader<T> reader, Object... arguments) {
    var statement = prepare(sql, arguments);
    try (var result = statement.executeQuery()) {
      return result.next() ? Optional.of(reader.read(new Row(result))) : Optional.empty();
    } catch (SQLException e) {
      throw failed(sql, e);
    }
  }

  @Override
  public <T> List<T> list(String sql, Row.Reader<T> reader, Object... arguments) {
    var statement = prepare(sql, arguments);
    try (var result = statement.executeQuery()) {
      List<T> rows = new ArrayList<>();
      var row = new Row(result);
      while (result.next()) {
        rows.add(reader.read(row));
      }
      return rows;
    } catch (SQLException e) {
      throw failed(sql, e);
    }
  }

  @Override
  public int change(String sql, Object... arguments) {
    var statement = prepare(sql, arguments);
    try {
      return statement.executeUpdate();
    } catch (SQLException e) {
      throw failed(sql, e);
    }
  }

  @Override
  public int[] changeEach(String sql, List<? extends List<?>> arguments) {
    try {
      var known = known(sql);
      for (var each : arguments) {
        known.bind(each.toArray());
        known.statement().addBatch();
      }
      return known.statement().executeBatch();
    } catch (SQLException e) {
      // Of a batch only the cause says what was wrong.
      throw failed(sql, e.getCause() instanceof SQLException cause ? cause : e);
    } catch (RuntimeException | Error e) {
      // The rows that it has by now would be written with those of the next transaction.
      forget(sql, e);
      throw e;
    }
  }

  /** Runs a statement that has neither arguments nor an answer. */
  public void run(String sql) {
    change(sql);
  }

  /**
   * Runs a text of one or more statements, which is not kept. One whose rows have no columns is run
   * to its end, and not left at the first.
   */
  public void runScript(String sql) {
    try (var statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    } catch (SQLException e) {
      throw new SqlFailure(sql, e);
    }
  }

  private PreparedStatement prepare(String sql, Object... arguments) {
    try {
      var known = known(sql);
      known.bind(arguments);
      return known.statement();
    } catch (SQLException e) {
      throw new SqlFailure(sql, e);
    }
  }

  private Compiled known(String sql) throws SQLException {
    var known = compiled.get(sql);
    if (known == null) {
      known = compile(sql);
      compiled.put(sql, known);
    }
    return known;
  }

  /** SQLite binds a numbered parameter once; PostgreSQL's driver needs it bound for each use. */
  private Compiled compile(String sql) throws SQLException {
    if (dialect == Dialect.SQLITE) {
      var statement = connection.prepareStatement(dialect.spell(sql));
      int count = statement.getParameterMetaData().getParameterCount();
      return new Compiled(statement, IntStream.range(0, count).boxed().toList());
    }
    List<Integer> parameters = new ArrayList<>();
    var plain =
        PARAMETER
            .matcher(dialect.spell(sql))
            .replaceAll(found -> {
              var number = found.group(1);
              parameters.add(number.isEmpty() ? parameters.size() : Integer.parseInt(number) - 1);
              return "?";
            });
    return new Compiled(connection.prepareStatement(plain), parameters);
  }

  /** The failure of a statement, which the driver may have closed. */
  private SqlFailure failed(String sql, SQLException cause) {
    forget(sql, cause);
    return new SqlFailure(sql, cause);
  }

  /** Compiles a statement that failed anew next time. */
  private void forget(String sql, Throwable cause) {
    var known = compiled.remove(sql);
    try {
      if (known != null) {
        known.statement().close();
      }
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }

  private static void bind(PreparedStatement statement, int index, Object argument)
      throws SQLException {
    switch (argument) {
      case String text -> statement.setString(index, text);
      case Long number -> statement.setLong(index, number);
      case Integer number -> statement.setInt(index, number);
      case Boolean flag -> statement.setInt(index, flag ? 1 : 0);
      case Optional<?> value when value.isPresent() -> bind(statement, index, value.get());
      case Optional<?> _ -> statement.setNull(index, Types.NULL);
      case Collection<?> values -> statement.setString(index, JSON.valueToTree(values).toString());
      default -> throw new IllegalArgumentException("cannot bind " + argument.getClass());
    }
  }
}
