package dev.inorder.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Keeps a handler from ending the transaction, which holds other events too. */
record GuardedConnection(Connection target) implements InvocationHandler {
  static Connection of(Connection target) {
    return (Connection)
        Proxy.newProxyInstance(
            GuardedConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            new GuardedConnection(target));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    var name = method.getName();
    var first = arguments == null ? null : arguments[0];
    if (name.equals("commit")
        || name.equals("abort")
        || (name.equals("rollback") && first == null)
        || (name.equals("setAutoCommit") && Boolean.TRUE.equals(first))) {
      throw new SQLException(
          "A handler must not call %s: return to commit, or throw to roll back".formatted(name),
          "2D000");
    }
    try {
      return switch (name) {
        case "close" -> null;
        case "equals" -> proxy == first;
        default -> method.invoke(target, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
