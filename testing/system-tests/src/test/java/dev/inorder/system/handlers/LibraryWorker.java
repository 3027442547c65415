package dev.inorder.system.handlers;

import static dev.inorder.client.Handler.ANY_SCHEMA;

import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.Worker;
import java.util.Random;

/** The Java library's worker, with a handler that sometimes throws after it has written. */
public final class LibraryWorker {
  private static final int THROWS_ONE_IN = 100;

  private LibraryWorker() {}

  /** The arguments are a JDBC URL, subscriptions joined by commas and a seed. */
  public static void main(String[] arguments) {
    var table = new HandledTable();
    var random = new Random(Long.parseLong(arguments[2]));
    var pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[0]);
    pool.setMinimumIdle(0);
    pool.setConnectionTimeout(1000);
    for (var subscription : arguments[1].split(",", -1)) {
      Worker.builder(
              pool,
              subscription,
              (connection, event) -> {
                table.insert(connection, subscription, event);
                if (random.nextInt(THROWS_ONE_IN) == 0) {
                  throw new IllegalStateException("a test");
                }
              })
          .payloadSchemas("*", ANY_SCHEMA)
          .concurrency(2)
          .batchSize(100)
          .start();
    }
  }
}
