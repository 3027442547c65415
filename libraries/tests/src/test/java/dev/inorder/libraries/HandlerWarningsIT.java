package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.spring.InorderHandler;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A handler that may repeat a write is reported once, and no other is. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class HandlerWarningsIT extends WorkerFixture {
  private final Logger logger = (Logger) LoggerFactory.getLogger(InorderHandler.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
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

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void writeOnAnotherConnectionIsReportedOnce(Adapter adapter) throws SQLException {
    var manager = adapter.manager(Stack.POOL);
    assertWarns(
        manager, "REQUIRES_NEW", () -> in(manager, PROPAGATION_REQUIRES_NEW, insert(Stack.POOL)));
    assertWarns(
        manager, "NOT_SUPPORTED", () -> in(manager, PROPAGATION_NOT_SUPPORTED, insert(Stack.POOL)));
    assertWarns(
        manager,
        "second transaction manager",
        () -> in(secondManager, PROPAGATION_REQUIRED, insert(second)));
    assertWarns(manager, "another DataSource", insert(second));
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void correctCodeIsNotReported(Adapter adapter) throws SQLException {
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
    assertThat(warnings(manager, new Ordinary(correct))).isEmpty();
    queue("A");
    assertThat(warnings(manager, new External(fresh))).isEmpty();
    assertThat(effects()).hasSize(3 * 4 + 1);
  }

  @Test
  void handlerThatCopesWithoutASecondDatabaseSucceeds() throws SQLException {
    var closed = new HikariDataSource();
    closed.close();
    var lazy = new LazyConnectionDataSourceProxy(closed);
    lazy.setDefaultAutoCommit(true);
    lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    Runnable fallsBack = () -> assertThatThrownBy(insert(lazy)::run).hasMessageContaining("closed");
    queue("A");
    assertThat(warnings(new JdbcTransactionManager(Stack.POOL), new Ordinary(fallsBack))).isEmpty();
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
  void writeOfAnAttemptThatFailsIsReportedToo(Adapter adapter) throws SQLException {
    queue("A");
    List<Integer> warningsBefore = new CopyOnWriteArrayList<>();
    try (var context = Adapter.context(adapter.manager(Stack.POOL), name)) {
      context.register(Annotations.class, Stock.class);
      Runnable failsOnce =
          () -> {
            context.getBean(Stock.class).right(name);
            context.getBean(Stock.class).wrong(name);
            warningsBefore.add(log.list.size());
            assertThat(warningsBefore).hasSizeGreaterThan(1);
          };
      context.registerBean(Ordinary.class, () -> new Ordinary(failsOnce));
      context.refresh();
      Stack.awaitLag(name, 0);
    }
    assertThat(warningsBefore).containsExactly(0, 1);
    assertThat(effects()).containsExactly("wrong", "right", "wrong");
    assertThat(log.list).singleElement().asString().contains("Stock.wrong", "REQUIRES_NEW");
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

  private void assertWarns(PlatformTransactionManager manager, String cause, Runnable action)
      throws SQLException {
    queue("A", "A", "A");
    assertThat(warnings(manager, new Ordinary(action)))
        .singleElement()
        .asString()
        .contains("Ordinary.handle", name, cause, "own transaction", "external = true");
  }

  /** Has the bean handle what is waiting. */
  private List<String> warnings(PlatformTransactionManager manager, Object bean) {
    log.list.clear();
    try (var context = Adapter.context(manager, name)) {
      context.registerBean("second", JdbcTransactionManager.class, () -> secondManager);
      context.getBeanFactory().registerSingleton("handlers", bean);
      context.refresh();
      Stack.awaitLag(name, 0);
    }
    return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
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
