package dev.inorder.producer.store;

import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Transaction;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Counts the rows and index entries that PostgreSQL reads for each statement. */
final class RowCounter {
  private static final String READ =
      """
      SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid))
        + pg_stat_get_xact_tuples_returned(indrelid)
      FROM pg_index WHERE indrelid = CAST('outbox' AS regclass) GROUP BY indrelid\
      """;

  private final Database database;
  private final Map<String, Long> most = new HashMap<>();

  RowCounter(Database database) {
    this.database = database;
  }

  /** The most that one execution read of the outbox, by statement. */
  Map<String, Long> most() {
    return most;
  }

  /** The database, reduced to its transactions, which are counted. */
  @SuppressWarnings("unchecked")
  Database database() {
    return proxy(
        Database.class,
        (_, _, arguments) ->
            database.writeReadCommitted(
                tx -> ((Function<Transaction, Object>) arguments[0]).apply(counted(tx))));
  }

  private Transaction counted(Transaction tx) {
    return proxy(
        Transaction.class,
        (_, method, arguments) -> {
          var sql = (String) arguments[0];
          if (!sql.contains("outbox")) {
            return method.invoke(tx, arguments);
          }
          long before = read(tx);
          var result = method.invoke(tx, arguments);
          most.merge(sql, read(tx) - before, Math::max);
          return result;
        });
  }

  private static long read(Transaction tx) {
    return tx.find(READ, row -> row.integer(1)).orElseThrow();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
