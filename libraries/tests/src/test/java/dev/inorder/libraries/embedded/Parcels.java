package dev.inorder.libraries.embedded;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with no code for Inorder but its handlers. Release 2 handles one more kind. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
      "org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration",
      "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
      "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration"
    })
class Parcels {
  @Bean
  FirstRelease first(JdbcTemplate jdbc) {
    return new FirstRelease(jdbc);
  }

  @Bean
  @ConditionalOnProperty(name = "release", havingValue = "2")
  SecondRelease second(JdbcTemplate jdbc) {
    return new SecondRelease(jdbc);
  }

  record FirstRelease(JdbcTemplate jdbc) {
    @InorderHandler(
        subscription = "tracking",
        kinds = {"parcel.sent", "parcel.delivered"})
    void handle(ReceivedEvent event) {
      note(jdbc, event, event.kind());
    }
  }

  record SecondRelease(JdbcTemplate jdbc) {
    @InorderHandler(subscription = "tracking", kinds = "parcel.scanned")
    void handle(ReceivedEvent event) {
      note(jdbc, event, event.kind());
    }
  }

  static void note(JdbcTemplate jdbc, ReceivedEvent event, String note) {
    jdbc.update(
        "INSERT INTO handled (flow_id, seq, note) VALUES (?, ?, ?)",
        event.flowId(),
        event.seq(),
        note);
  }

  /** Appends these events of one flow in one transaction. */
  static void append(ApplicationContext context, String flow, String... names) {
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(status -> {
          for (var name : names) {
            context.getBean(InorderOutbox.class).append(flow, "parcel." + name, "{}");
          }
        });
  }

  /** Sends parcels until it is stopped, or until the table {@code pause} has a row. */
  public static void main(String[] arguments) throws InterruptedException {
    var context = SpringApplication.run(Parcels.class, arguments);
    var stopping = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(stopping::countDown));
    var release = context.getEnvironment().getProperty("release", "1");
    var names =
        release.equals("2")
            ? new String[] {"sent", "scanned", "delivered"}
            : new String[] {"sent", "delivered"};
    var prefix = context.getEnvironment().getProperty("replica") + ":";
    var jdbc = context.getBean(JdbcTemplate.class);
    while (jdbc.queryForList("SELECT FROM pause").isEmpty()
        && !stopping.await(100, TimeUnit.MILLISECONDS)) {
      append(context, prefix + UUID.randomUUID(), names);
    }
    System.out.println("Paused");
  }
}
