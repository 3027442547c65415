package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.spring.InorderHandler;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A handler cannot begin a second transaction that can write, unless it is external. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class OtherTransactionsIT extends WorkerFixture {
  private final DataSource second = new DelegatingDataSource(Stack.POOL);
  private final JdbcTransactionManager secondManager = new JdbcTransactionManager(second);

  record Ordinary(Runnable action) {
    @InorderHandler(subscription = "${name}")
    void handle() {
      action.run();
    }
  }

  record External(Runnable action) {
    @InorderHandler(subscription = "${name}", external = true)
    void handle() {
      action.run();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void secondTransactionIsRefusedEvenIfThatIsCaught(Adapter adapter) throws SQLException {
    var manager = adapter.manager(Stack.POOL);
    Runnable both =
        () -> {
          assertThatThrownBy(() -> in(manager, PROPAGATION_REQUIRES_NEW, insert(Stack.POOL)));
          assertThatThrownBy(() -> in(secondManager, PROPAGATION_REQUIRED, insert(second)));
        };
    queue("A");
    try (var _ = start(manager, new Ordinary(both))) {
      awaitError("Ordinary.handle begins another transaction", "external = true");
    }
    assertThat(effects()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void correctCodeSucceeds(Adapter adapter) throws SQLException {
    var manager = adapter.manager(Stack.POOL);
    var replica = closeLater(new HikariDataSource());
    replica.setJdbcUrl(Stack.APP_URL);
    replica.setMaximumPoolSize(1);
    replica.setReadOnly(true);
    Runnable fresh = () -> in(manager, PROPAGATION_REQUIRES_NEW, insert(Stack.POOL));
    Runnable correct =
        () -> {
          in(manager, PROPAGATION_REQUIRED, insert(Stack.POOL));
          // Hibernate's dialect has no savepoints.
          in(
              manager,
              adapter == Adapter.SPRING_JDBC ? PROPAGATION_NESTED : PROPAGATION_REQUIRED,
              insert(Stack.POOL));
          insert(new TransactionAwareDataSourceProxy(Stack.POOL)).run();
          read(manager, Stack.POOL);
          read(secondManager, second);
          new JdbcTemplate(replica).execute("SELECT 1");
          afterCommit(fresh);
        };
    queue("A", "A", "A");
    handleAll(manager, new Ordinary(correct));
    queue("A");
    handleAll(manager, new External(fresh));
    assertThat(effects()).hasSize(3 * 4 + 1);
  }

  /** The manual's right and wrong form. */
  static class Stock {
    private final JdbcTemplate jdbc = new JdbcTemplate(Stack.POOL);

    @Transactional
    public void right(String table) {
      jdbc.update("INSERT INTO %s (event) VALUES ('right')".formatted(table));
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void wrong(String table) {
      jdbc.update("INSERT INTO %s (event) VALUES ('wrong')".formatted(table));
    }
  }

  @EnableTransactionManagement
  static class Annotations {}

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void refusalNamesTheMethodWithRequiresNew(Adapter adapter) throws SQLException {
    queue("A");
    try (var context = Adapter.context(adapter.manager(Stack.POOL), name)) {
      context.register(Annotations.class, Stock.class);
      Runnable both =
          () -> {
            context.getBean(Stock.class).right(name);
            context.getBean(Stock.class).wrong(name);
          };
      context.registerBean(Ordinary.class, () -> new Ordinary(both));
      context.refresh();
      awaitError("Stock.wrong", "REQUIRES_NEW");
    }
    assertThat(effects()).isEmpty();
  }

  @Test
  void plainHandlerRepeatsOnlyItsWriteOnAnotherConnection() throws SQLException {
    queue("A");
    var isFirst = new AtomicBoolean(true);
    start(
        worker((connection, event) -> {
          write(connection, event);
          insert(Stack.POOL).run();
          assertThat(isFirst.getAndSet(false)).isFalse();
        }));
    Stack.awaitLag(name, 0);
    assertThat(effects()).containsExactly("", "A1", "");
  }

  private ConfigurableApplicationContext start(PlatformTransactionManager manager, Object bean) {
    var context = Adapter.context(manager, name);
    context.registerBean("second", JdbcTransactionManager.class, () -> secondManager);
    context.getBeanFactory().registerSingleton("handlers", bean);
    context.refresh();
    return context;
  }

  private void handleAll(PlatformTransactionManager manager, Object bean) {
    try (var _ = start(manager, bean)) {
      Stack.awaitLag(name, 0);
    }
  }

  private Runnable insert(DataSource dataSource) {
    return () ->
        new JdbcTemplate(dataSource).update("INSERT INTO %s (event) VALUES ('')".formatted(name));
  }

  private static void in(PlatformTransactionManager manager, int propagation, Runnable action) {
    var template = new TransactionTemplate(manager);
    template.setPropagationBehavior(propagation);
    template.executeWithoutResult(status -> action.run());
  }

  private static void read(PlatformTransactionManager manager, DataSource dataSource) {
    var template = new TransactionTemplate(manager);
    template.setPropagationBehavior(PROPAGATION_REQUIRES_NEW);
    template.setReadOnly(true);
    template.executeWithoutResult(status -> new JdbcTemplate(dataSource).execute("SELECT 1"));
  }

  private static void afterCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            action.run();
          }
        });
  }
}
