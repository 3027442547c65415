package dev.inorder.test;

import static java.util.Objects.requireNonNull;

import dev.inorder.client.Erasure;
import dev.inorder.client.NewEvent;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Just enough of JDBC to hand the real client's statements to a {@link MemoryOutbox}, so that the
 * client's validation and exceptions are the real ones.
 */
final class FunctionCalls {
  private FunctionCalls() {}

  private interface Methods {
    @Nullable Object call(String name, Object[] arguments) throws SQLException;
  }

  private record Parameters(Map<Object, Object> values) {
    <T> T get(int index, Class<T> type) {
      return type.cast(requireNonNull(values.get(index)));
    }

    String text(int index) {
      return get(index, String.class);
    }
  }

  static Connection connection(MemoryOutbox outbox) {
    return proxy(
        Connection.class,
        (name, arguments) ->
            switch (name) {
              case "getAutoCommit" -> false;
              case "prepareStatement" -> statement(outbox, (String) arguments[0]);
              default -> throw new UnsupportedOperationException(name);
            });
  }

  private static PreparedStatement statement(MemoryOutbox outbox, String sql) {
    var parameters = new Parameters(new HashMap<>());
    return proxy(
        PreparedStatement.class,
        (name, arguments) -> {
          if (name.startsWith("set")) {
            parameters.values().put(arguments[0], arguments[1]);
            return null;
          }
          return switch (name) {
            case "executeQuery" -> resultSet(query(outbox, sql, parameters));
            case "close" -> null;
            default -> throw new UnsupportedOperationException(name);
          };
        });
  }

  /** A row may end before its last column, which is then NULL. */
  private static List<List<?>> query(MemoryOutbox outbox, String sql, Parameters given)
      throws SQLException {
    if (sql.contains(".read_flow(")) {
      var flow = outbox.readFlow(given.text(1), given.text(2));
      var legal = flow.legal();
      return List.of(
          legal == null
              ? List.of(flow.seq(), flow.state())
              : List.of(flow.seq(), flow.state(), String.join(" ", legal)));
    }
    if (sql.contains(".read_events(")) {
      return outbox.readEvents(given.text(1), given.get(2, Long.class)).stream()
          .<List<?>>map(e ->
              List.of(e.seq(), e.eventId().value(), e.kind().value(), e.schema(), e.data().text()))
          .toList();
    }
    return List.of(List.of(call(outbox, sql, given)));
  }

  private static Object call(MemoryOutbox outbox, String sql, Parameters given)
      throws SQLException {
    if (sql.contains(".erase(")) {
      return outbox.erase(
          new Erasure(given.text(1), given.text(2), given.text(3), given.get(4, Boolean.class)));
    }
    var event =
        new NewEvent(
            given.text(1),
            given.text(2),
            given.text(3),
            (String) given.values().get(4),
            (Long) given.values().get(5),
            given.get(6, Integer.class),
            (String) given.values().get(7));
    return outbox.appendValidated(event, (String) given.values().get(8));
  }

  private static ResultSet resultSet(List<List<?>> rows) {
    var current = new AtomicInteger(-1);
    return proxy(
        ResultSet.class,
        (name, arguments) ->
            switch (name) {
              case "next" -> current.incrementAndGet() < rows.size();
              case "getString", "getLong", "getInt" ->
                  column(rows.get(current.get()), (int) arguments[0]);
              case "close" -> null;
              default -> throw new UnsupportedOperationException(name);
            });
  }

  private static @Nullable Object column(List<?> row, int number) {
    return number <= row.size() ? row.get(number - 1) : null;
  }

  private static <T> T proxy(Class<T> type, Methods methods) {
    return type.cast(
        Proxy.newProxyInstance(
            FunctionCalls.class.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> methods.call(method.getName(), arguments)));
  }
}
