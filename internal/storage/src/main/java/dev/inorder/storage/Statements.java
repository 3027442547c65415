package dev.inorder.storage;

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
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The statements of one connection, each compiled once. Every SQL text is a constant of a class.
 * Those who have the connection say where a transaction begins and ends.
 */
public final class Statements implements Transaction {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern PARAMETER = Pattern.compile("\\?(\\d*)");

  /** PostgreSQL's statements are prepared again in each transaction, but parsed only once. */
  private static final Map<String, Parsed> PARSED = new ConcurrentHashMap<>();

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

  /** A text with plain parameters, and the argument that each stands for. */
  private record Parsed(String sql, List<Integer> parameters) {
    static Parsed of(String sql) {
      List<Integer> parameters = new ArrayList<>();
      var plain =
          PARAMETER
              .matcher(Dialect.POSTGRES.spell(sql))
              .replaceAll(found -> {
                var number = found.group(1);
                parameters.add(number.isEmpty() ? parameters.size() : Integer.parseInt(number) - 1);
                return "?";
              });
      return new Parsed(plain, parameters);
    }
  }

  @Override
  public Dialect dialect() {
    return dialect;
  }

  @Override
  public void defer(String sql, Object... arguments) {
    if (dialect == Dialect.SQLITE) {
      change(sql, arguments);
    } else {
      send(List.of(Call.of(sql, arguments)));
    }
  }

  /** Sends statements to PostgreSQL in one round trip. None runs after one has failed. */
  public void send(List<Call> calls) {
    send(calls, "");
  }

  /** The same, with a comment after the last statement. */
  public void send(List<Call> calls, String comment) {
    var sql = new StringJoiner(";", "", comment);
    calls.forEach(call -> sql.add(PARSED.computeIfAbsent(call.sql(), Parsed::of).sql()));
    try (var statement = connection.prepareStatement(sql.toString())) {
      int index = 0;
      for (var call : calls) {
        for (int argument : PARSED.computeIfAbsent(call.sql(), Parsed::of).parameters()) {
          bind(statement, ++index, call.arguments().get(argument));
        }
      }
      statement.execute();
      for (var call : calls) {
        receive(statement, call);
        statement.getMoreResults();
      }
    } catch (SQLException e) {
      throw new SqlFailure(calls.getLast().sql(), e);
    }
  }

  private static void receive(PreparedStatement statement, Call call) throws SQLException {
    var result = statement.getResultSet();
    if (result == null) {
      call.count().accept(statement.getUpdateCount());
      return;
    }
    for (var row = new Row(result); result.next(); ) {
      call.rows().accept(row);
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

  /** Rolls back after a failure. SQLite may have done so already, which must not hide the cause. */
  public void rollBack(Throwable cause) {
    try {
      run("ROLLBACK");
    } catch (SqlFailure e) {
      cause.addSuppressed(e);
    }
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
    var parsed = PARSED.computeIfAbsent(sql, Parsed::of);
    return new Compiled(connection.prepareStatement(parsed.sql()), parsed.parameters());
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
      case String[] ignored -> statement.setObject(index, argument);
      case long[] ignored -> statement.setObject(index, argument);
      case TextArray(var texts) -> statement.setObject(index, texts.toArray(String[]::new));
      case Optional<?> value when value.isPresent() -> bind(statement, index, value.get());
      case Optional<?> ignored -> statement.setNull(index, Types.NULL);
      case Collection<?> values -> statement.setString(index, JSON.valueToTree(values).toString());
      default -> throw new IllegalArgumentException("cannot bind " + argument.getClass());
    }
  }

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
}
