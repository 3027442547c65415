package dev.inorder.storage.sqlite;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

/** A connection and its statements, which refuse some methods and otherwise do as ever. */
final class RefusingDriver {
  private final Set<String> refused;

  private RefusingDriver(Set<String> refused) {
    this.refused = refused;
  }

  static Connection refusing(Connection connection, String... methods) {
    return new RefusingDriver(Set.of(methods)).around(Connection.class, connection);
  }

  private <T> T around(Class<T> type, Object real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (ignored, method, arguments) -> call(real, method, arguments)));
  }

  private Object call(Object real, Method method, Object[] arguments) throws Throwable {
    if (refused.contains(method.getName())) {
      throw new SQLException(method.getName() + " is refused");
    }
    try {
      var answer = method.invoke(real, arguments);
      return answer instanceof Statement ? around(method.getReturnType(), answer) : answer;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
