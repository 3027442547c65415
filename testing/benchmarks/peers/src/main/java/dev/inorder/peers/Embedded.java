package dev.inorder.peers;

import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Spring Boot applications with Inorder's embedded node. They share this JVM, but each has its own
 * database and node, and the consuming ones read the feed over HTTP.
 */
final class Embedded {
  private Embedded() {}

  /** The profile selects the settings in embedded.properties. */
  static Peer start(String profile) {
    if (Consumer.URLS.isEmpty()) {
      return Inorder.withLibrary(); // A node would do more than commit.
    }
    var orders =
        SpringApplication.run(
            Orders.class,
            "--spring.profiles.active=" + profile,
            "--spring.config.name=embedded",
            "--spring.application.name=orders",
            "--spring.datasource.url=" + Producer.URL,
            "--inorder.ports=0",
            "--inorder.flows=classpath:types/");
    for (var url : Consumer.URLS) {
      SpringApplication.run(
          Stock.class,
          "--spring.profiles.active=" + profile,
          "--spring.config.name=embedded",
          "--spring.application.name=stock" + Consumer.URLS.indexOf(url),
          "--spring.datasource.url=" + url,
          "--inorder.upstreams.orders.url=" + orders.getBean(EmbeddedNode.class).producerUrl(),
          "--inorder.upstreams.orders.from=beginning");
    }
    return orders.getBean(Peer.class);
  }

  /** The producing service. */
  @EnableAutoConfiguration
  static class Orders implements Peer {
    private final Producer producer;
    private final JdbcTemplate database;
    private final TransactionTemplate transaction;
    private final InorderOutbox outbox;

    Orders(DataSource connections, TransactionTemplate transaction, InorderOutbox outbox) {
      this.producer = new Producer(connections);
      this.database = new JdbcTemplate(connections);
      this.transaction = transaction;
      this.outbox = outbox;
    }

    @Override
    public void advance(Step step) {
      transaction.executeWithoutResult(ignored -> {
        database.execute((Connection connection) -> producer.write(connection, step));
        outbox.append(step.flow(), "step." + step.kind(), step);
      });
    }
  }

  /** A consuming service. */
  @EnableAutoConfiguration
  static class Stock {
    private final JdbcTemplate database;

    Stock(DataSource connections) {
      Consumer.createTables(connections);
      database = new JdbcTemplate(connections);
    }

    @InorderHandler(subscription = "peers", kinds = "step.*", batchSize = 100)
    void handle(Step step) {
      Consumer.apply(database, step);
    }
  }
}
