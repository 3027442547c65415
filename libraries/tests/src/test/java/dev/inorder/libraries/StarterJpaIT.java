package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.spring.InorderHandler;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

@EnabledIf(Stack.NEEDED)
class StarterJpaIT extends StarterContract {
  StarterJpaIT() {
    super("jpa", Application.class);
  }

  @EnableAutoConfiguration
  @Import(Counter.class)
  static class Application {
    @Bean
    Items items(EntityManager entities) {
      return (id, total) -> entities.persist(new Item(id, total));
    }
  }

  record Counter(EntityManager entities, JdbcTemplate jdbc) {
    @InorderHandler(subscription = "jpa", kinds = "jpa.by_entity")
    void byEntity() {
      var item = entities.find(Item.class, "counter");
      item.total = item.total.add(BigDecimal.ONE);
    }

    @InorderHandler(subscription = "jpa", kinds = "jpa.by_sql")
    void bySql() {
      jdbc.update("UPDATE item SET total = total + 1 WHERE id = 'counter'");
    }
  }

  @Test
  void eventsOfOneBatchSeeEachOthersWritesThroughJpaAndJdbc() throws SQLException {
    Stack.execute("INSERT INTO item VALUES ('counter', 0)");
    Stack.awaitLag(name, 0);
    context.stop();
    transaction.executeWithoutResult(status ->
        List.of("entity", "sql", "entity", "sql")
            .forEach(way -> outbox.append("counter", "jpa.by_" + way, "{}")));
    Stack.awaitLag(name, 4);
    context.start();
    Stack.awaitLag(name, 0);
    assertThat(Stack.query("SELECT total FROM item WHERE id = 'counter'")).containsExactly("4");
  }
}
