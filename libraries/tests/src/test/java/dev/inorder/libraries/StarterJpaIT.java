package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@EnabledIf(Stack.NEEDED)
@Tag("proof")
class StarterJpaIT extends StarterContract {
  private static final Set<String> LATE_FLOWS = ConcurrentHashMap.newKeySet();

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

    /** Its entities are left to the commit's flush, in whose middle the first attempt commits. */
    @InorderHandler(subscription = "jpa", kinds = "jpa.late")
    void late(ReceivedEvent event) {
      var first = new Item("order " + event.flowId(), BigDecimal.ONE);
      boolean isFirst = LATE_FLOWS.add(event.flowId());
      first.whenInserted = () -> jdbc.execute(isFirst ? "COMMIT; SELECT 1 / 0" : "SELECT 1");
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
              entities.persist(first);
              entities.persist(new Item("stock " + event.flowId(), BigDecimal.ONE));
            }
          });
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

  @Test
  void commitInTheLastFlushOfABatchIsRefused() throws SQLException {
    var flow = Stack.newName();
    transaction.executeWithoutResult(status -> outbox.append(flow, "jpa.late", "{}"));
    Stack.eventually(() -> assertThat(items(flow)).isNotEmpty());
    assertThat(items(flow)).containsExactly("order", "stock");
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
