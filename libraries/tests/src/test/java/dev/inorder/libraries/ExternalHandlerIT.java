package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

@EnabledIf(Stack.NEEDED)
@Tag("one-boot")
class ExternalHandlerIT {
  private static final int EVENTS = 30;

  static class Handlers {
    private final List<String> transactions = new CopyOnWriteArrayList<>();

    List<String> transactions() {
      return transactions;
    }

    @InorderHandler(subscription = "calls", kinds = "log.mailed", external = true)
    void mail() {}

    @InorderHandler(subscription = "calls", kinds = "log.counted")
    void count() {
      transactions.add(
          new JdbcTemplate(Stack.POOL).queryForObject("SELECT txid_current()", String.class));
    }
  }

  @Test
  void oneExternalMethodGivesEveryEventOfItsSubscriptionItsOwnTransaction() throws SQLException {
    Stack.subscribe("calls", "log.mailed", "log.counted");
    Stack.queue("calls", "log.counted", Collections.nCopies(EVENTS, Stack.newName()));

    try (var context = new AnnotationConfigApplicationContext()) {
      context.registerBean(
          JdbcTransactionManager.class, () -> new JdbcTransactionManager(Stack.POOL));
      context.register(Handlers.class, InorderAutoConfiguration.class);
      context.refresh();
      Stack.awaitLag("calls", 0);

      assertThat(context.getBean(Handlers.class).transactions())
          .hasSize(EVENTS)
          .doesNotHaveDuplicates();
    }
    Stack.request(Stack.CONSUMER, "DELETE", "/subscriptions/calls", "{\"force\":true}");
  }
}
