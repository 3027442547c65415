package dev.inorder.peers;

import io.namastack.outbox.Outbox;
import io.namastack.outbox.handler.OutboxRecordMetadata;
import io.namastack.outbox.handler.OutboxTypedHandler;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Namastack Outbox, with the flow as the record key. */
@EnableAutoConfiguration
class Namastack implements Peer {
  private final Producer producer;
  private final JdbcTemplate database;
  private final TransactionTemplate transaction;
  private final Outbox outbox;

  Namastack(DataSource connections, TransactionTemplate transaction, Outbox outbox) {
    this.producer = new Producer(connections);
    this.database = new JdbcTemplate(connections);
    this.transaction = transaction;
    this.outbox = outbox;
  }

  /** The profile selects the settings in application.properties. */
  static Peer start(String profile) {
    var application = new SpringApplication(Namastack.class);
    List<Class<?>> handlers = List.of(First.class, Second.class, Third.class);
    application.addPrimarySources(handlers.subList(0, Math.max(1, Consumer.URLS.size())));
    if (Consumer.URLS.isEmpty()) {
      application.addInitializers(context ->
          context.getBeanFactory().registerSingleton("lifecycleProcessor", new NoDelivery()));
    }
    return application.run("--spring.profiles.active=" + profile).getBean(Peer.class);
  }

  @Override
  public void advance(Step step) {
    transaction.executeWithoutResult(ignored -> {
      database.execute((Connection connection) -> producer.write(connection, step));
      outbox.schedule(step, step.flow());
    });
  }

  /** Keeps the instance from registering and polling. */
  private static final class NoDelivery extends DefaultLifecycleProcessor {
    @Override
    public void onRefresh() {}
  }

  /** Namastack tells handlers apart by their class, and stores a record for each. */
  abstract static class Handler implements OutboxTypedHandler<Step> {
    private final Optional<Consumer> consumer;

    Handler(int index, int pool) {
      consumer = Consumer.URLS.stream().skip(index).findFirst().map(url -> new Consumer(url, pool));
    }

    @Override
    public void handle(Step step, OutboxRecordMetadata metadata) {
      consumer.orElseThrow().handle(step);
    }
  }

  static class First extends Handler {
    First(@Value("${peers.consumer.pool}") int pool) {
      super(0, pool);
    }
  }

  static class Second extends Handler {
    Second(@Value("${peers.consumer.pool}") int pool) {
      super(1, pool);
    }
  }

  static class Third extends Handler {
    Third(@Value("${peers.consumer.pool}") int pool) {
      super(2, pool);
    }
  }
}
