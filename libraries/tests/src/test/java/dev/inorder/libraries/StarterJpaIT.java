package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.spring.InorderHandler;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

@EnabledIf(Stack.NEEDED)
@Tag("proof")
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
  void entityCallbackAppendsThroughAPlainListener() throws SQLException {
    var flow = Stack.newName();
    insert(flow, () -> context.publishEvent(new Now(() -> outbox.append(flow, "log.a", "{}"))));
    assertThat(items(flow)).containsExactly("order");
    assertThat(Stack.committed(flow)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"order.placed", "order.shipped"})
  void refusalInTheCommitsFlushRollsBackWhetherCaughtOrNot(String kind) throws SQLException {
    var flow = Stack.newName();
    Runnable refused = () -> outbox.append(flow, kind, "{}");
    assertThatThrownBy(() -> insert(flow, refused))
        .hasStackTraceContaining("EventRefusedException");
    assertThatThrownBy(() -> insert(flow, () -> assertThatThrownBy(refused::run)))
        .hasStackTraceContaining("append failed");
    assertThat(items(flow)).isEmpty();
  }

  /** Hibernate inserts the row, and runs the callback, only when it commits. */
  private void insert(String flow, Runnable callback) {
    var item = new Item("order " + flow, BigDecimal.ONE);
    item.whenInserted = callback;
    transaction.executeWithoutResult(
        status -> context.getBean(Counter.class).entities().persist(item));
  }

  @Test
  void eventsOfOneBatchSeeEachOthersWritesThroughJpaAndJdbc() throws SQLException {
    Stack.execute("INSERT INTO item VALUES ('counter', 0)");
    Stack.awaitLag(name, 0);
    context.stop();
    transaction.executeWithoutResult(status ->
        List.of("sql", "entity", "sql", "entity", "sql", "entity", "sql")
            .forEach(way -> outbox.append("counter", "jpa.by_" + way, "{}")));
    Stack.awaitLag(name, 7);
    context.start();
    Stack.awaitLag(name, 0);
    assertThat(Stack.query("SELECT total FROM item WHERE id = 'counter'")).containsExactly("7");
  }
}
