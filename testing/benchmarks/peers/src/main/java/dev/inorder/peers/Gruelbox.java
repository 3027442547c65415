package dev.inorder.peers;

import com.gruelbox.transactionoutbox.Dialect;
import com.gruelbox.transactionoutbox.Instantiator;
import com.gruelbox.transactionoutbox.Persistor;
import com.gruelbox.transactionoutbox.Submitter;
import com.gruelbox.transactionoutbox.TransactionManager;
import com.gruelbox.transactionoutbox.TransactionOutbox;
import com.gruelbox.transactionoutbox.TransactionOutbox.ParameterizedScheduleBuilder;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/**
 * gruelbox transaction-outbox, with the flow as the ordered topic. Ordered tasks run only when
 * flushed, so this uses its README's flush loop with a short poll interval. Its default executor
 * would have one thread on two cores.
 */
final class Gruelbox implements Peer {
  private static final int WORKERS = 16;
  private static final int POOL = 32;
  private static final long POLL_NANOS = 10_000_000;

  /** Looked up by name, because the version that CI compiles against lacks it; see pom.xml. */
  private final Method ordered =
      ParameterizedScheduleBuilder.class.getMethod("ordered", String.class);

  private final Producer producer;
  private final TransactionManager transactions;
  private final TransactionOutbox outbox;

  /** The task; the default serializer accepts only simple arguments. */
  public interface Delivery {
    void deliver(String json);
  }

  Gruelbox() throws NoSuchMethodException {
    var connections = new HikariDataSource();
    connections.setJdbcUrl(Producer.URL);
    connections.setMaximumPoolSize(POOL);
    var consumers = Consumer.URLS.stream().map(url -> new Consumer(url, WORKERS)).toList();
    Delivery delivery = json -> consumers.getFirst().handle(Step.parse(json));
    producer = new Producer(connections);
    transactions = TransactionManager.fromDataSource(connections);
    outbox =
        TransactionOutbox.builder()
            .transactionManager(transactions)
            .persistor(Persistor.forDialect(Dialect.POSTGRESQL_9))
            .instantiator(Instantiator.using(ignored -> delivery))
            .submitter(Submitter.withExecutor(Executors.newFixedThreadPool(WORKERS)))
            .serializeMdc(false)
            .build();
    if (!consumers.isEmpty()) {
      Thread.ofPlatform().name("flush").start(this::flush);
    }
  }

  private void flush() {
    while (true) {
      if (!outbox.flush()) {
        LockSupport.parkNanos(POLL_NANOS);
      }
    }
  }

  @Override
  public void advance(Step step) {
    transactions.inTransaction(transaction -> {
      try {
        producer.write(transaction.connection(), step);
        var topic = (ParameterizedScheduleBuilder) ordered.invoke(outbox.with(), step.flow());
        topic.schedule(Delivery.class).deliver(step.json());
      } catch (SQLException | ReflectiveOperationException e) {
        throw new IllegalStateException("failed to commit " + step, e);
      }
    });
  }
}
