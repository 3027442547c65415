package dev.inorder.libraries;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.jpa.HibernatePersistenceProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** With hand-made data sources and managers, the starter joins the transaction or refuses. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class StarterSetUpIT {
  private final String name = Stack.newName();
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  record Handlers(Consumer<ReceivedEvent> action) {
    @InorderHandler(subscription = "${name}")
    void handle(ReceivedEvent event) {
      action.accept(event);
    }
  }

  @BeforeEach
  void subscribe() {
    Stack.subscribe(name, "log." + name);
    Stack.execute("CREATE TABLE %s (what text)".formatted(name));
  }

  @AfterEach
  void stop() {
    context.close();
    Stack.request(Stack.CONSUMER, "DELETE", "/subscriptions/" + name, "{\"force\":true}");
  }

  static Stream<DataSource> dataSources() {
    var routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return "main";
          }
        };
    routing.setTargetDataSources(Map.of("main", Stack.POOL));
    routing.afterPropertiesSet();
    return Stream.of(
        routing,
        new LazyConnectionDataSourceProxy(routing),
        new TransactionAwareDataSourceProxy(Stack.POOL),
        new DriverManagerDataSource(Stack.APP_URL + "&autosave=always"),
        new DriverManagerDataSource(Stack.APP_URL + "&preferQueryMode=simple"));
  }

  @ParameterizedTest
  @MethodSource("dataSources")
  void rowsAndEventsShareTheirFate(DataSource dataSource) throws SQLException {
    for (var manager : List.of(new JdbcTransactionManager(dataSource), jpa(dataSource))) {
      try (var own = new AnnotationConfigApplicationContext()) {
        start(own, manager, event -> write(dataSource, "handled"));
        var outbox = own.getBean(InorderOutbox.class);
        var transaction = new TransactionTemplate(manager);
        transaction.executeWithoutResult(status -> {
          outbox.append(name, "log." + name, "{}");
          status.setRollbackOnly();
        });
        assertThatThrownBy(() ->
            transaction.executeWithoutResult(status -> {
              write(dataSource, "refused");
              onBeforeCommit(() -> refuse(outbox));
            }));
        transaction.executeWithoutResult(status -> outbox.append(name, "log." + name, "{}"));
        int events = Stack.committed(name).size();
        Stack.eventually(
            () -> assertThat(rows()).isEqualTo(Collections.nCopies(events, "handled")));
      }
    }
    assertThat(Stack.committed(name)).hasSize(2);
  }

  @Test
  void handlerRunsInAnObservationThatOffersTheEventsTrace() throws SQLException {
    var registry = ObservationRegistry.create();
    registry.observationConfig().observationHandler(observed -> true);
    context.registerBean(ObservationRegistry.class, () -> registry);
    List<String> parents = new CopyOnWriteArrayList<>();
    start(
        context,
        new JdbcTransactionManager(Stack.POOL),
        event -> {
          var current = registry.getCurrentObservation();
          parents.add(
              current != null && current.getContext() instanceof ReceiverContext<?> received
                  ? parent(received)
                  : "none");
        });

    Stack.appendTraced(name, "log." + name);
    Stack.append("log." + name, List.of(name));

    Stack.eventually(() -> assertThat(parents).containsExactly(Stack.TRACE, "none"));
  }

  private static <C> String parent(ReceiverContext<C> received) {
    return String.valueOf(
        received.getGetter().get(Objects.requireNonNull(received.getCarrier()), "traceparent"));
  }

  @Test
  void jpaWithoutADialectFailsTheStart() {
    var manager = jpa(Stack.POOL, factory -> {});
    assertThatThrownBy(() -> start(context, manager, event -> {}))
        .hasStackTraceContaining("JpaVendorAdapter");
  }

  @Test
  void dialectThatHidesItsConnectionNeitherTakesNorAppends() throws SQLException {
    Stack.queue(name, "log." + name, List.of(name));
    var attempts = new AtomicInteger();
    var manager = jpa(Stack.POOL, factory -> factory.setJpaDialect(new DefaultJpaDialect() {}));
    manager.setEntityManagerInitializer(entities -> attempts.incrementAndGet());
    start(context, manager, event -> write(Stack.POOL, "handled"));
    Stack.eventually(() -> assertThat(attempts).hasValueGreaterThan(2));

    assertThatThrownBy(() ->
            new TransactionTemplate(manager)
                .executeWithoutResult(status -> {
                  new JdbcTemplate(Stack.POOL).execute("SELECT 1");
                  outbox().append(name, "log." + name, "{}");
                }))
        .hasMessageContaining("JpaVendorAdapter");
    assertThat(rows()).isEmpty();
    assertThat(Stack.committed(name)).hasSize(1);
    Stack.awaitLag(name, 1);
  }

  @Test
  void appendInsideAnotherManagersTransactionFailsBoth() throws SQLException {
    var primary = new JdbcTransactionManager(Stack.POOL);
    var elsewhere = new DelegatingDataSource(Stack.POOL);
    start(context, primary, event -> {});
    Runnable inner =
        () ->
            new TransactionTemplate(new JdbcTransactionManager(elsewhere))
                .executeWithoutResult(status -> {
                  write(elsewhere, "inner");
                  assertThatThrownBy(() -> outbox().append(name, "log.a", "{}"))
                      .isInstanceOf(IllegalTransactionStateException.class)
                      .hasMessageContaining("belongs to another");
                });

    assertThatThrownBy(inner::run).hasMessageContaining("cannot commit");
    assertThatThrownBy(() ->
            new TransactionTemplate(primary)
                .executeWithoutResult(status -> {
                  write(Stack.POOL, "outer");
                  assertThatThrownBy(inner::run).hasMessageContaining("cannot commit");
                }))
        .hasMessageContaining("rollback-only");
    assertThat(rows()).isEmpty();
    assertThat(Stack.committed(name)).isEmpty();
  }

  @Test
  void appendAfterTheCommitIsRefusedInsideAndAfterAnotherManagersTransaction() throws SQLException {
    var primary = new JdbcTransactionManager(Stack.POOL);
    var other = new JdbcTransactionManager(new DelegatingDataSource(Stack.POOL));
    context.registerBean("other", JdbcTransactionManager.class, () -> other);
    context.registerBean(
        "main", JdbcTransactionManager.class, () -> primary, bean -> bean.setPrimary(true));
    start(context, primary, event -> {});
    Runnable refused =
        () ->
            assertThatThrownBy(() -> outbox().append(name, "log.a", "{}"))
                .isInstanceOf(IllegalTransactionStateException.class);
    var afterCommit =
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            new TransactionTemplate(other)
                .executeWithoutResult(status -> {
                  refused.run();
                  status.setRollbackOnly();
                });
            refused.run();
          }
        };

    new TransactionTemplate(primary)
        .executeWithoutResult(
            status -> TransactionSynchronizationManager.registerSynchronization(afterCommit));

    assertThat(Stack.committed(name)).isEmpty();
  }

  @Test
  void secondManagerOfTheSameDataSourceIsJoined() throws SQLException {
    start(context, new JdbcTransactionManager(Stack.POOL), event -> {});
    var twin = new TransactionTemplate(new DataSourceTransactionManager(Stack.POOL));
    twin.executeWithoutResult(status -> outbox().append(name, "log.a", "{}"));
    assertThatThrownBy(() ->
            twin.executeWithoutResult(status -> {
              write(Stack.POOL, "refused");
              onBeforeCommit(() -> refuse(outbox()));
            }))
        .hasStackTraceContaining("append failed");
    assertThat(rows()).isEmpty();
    assertThat(Stack.committed(name)).hasSize(1);
  }

  @Test
  void refusalInANestedTransactionRollsBackOnlyThat() throws SQLException {
    var manager = new JdbcTransactionManager(Stack.POOL);
    start(context, manager, event -> {});
    var nested = new TransactionTemplate(manager);
    nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
    new TransactionTemplate(manager)
        .executeWithoutResult(outer -> {
          assertThatThrownBy(() ->
                  nested.executeWithoutResult(inner -> {
                    write(Stack.POOL, "inner");
                    refuse(outbox());
                  }))
              .hasMessageContaining("rollback-only");
          write(Stack.POOL, "outer");
          outbox().append(name, "log.a", "{}");
        });
    assertThat(rows()).containsExactly("outer");
    assertThat(Stack.committed(name)).hasSize(1);
  }

  @Test
  void batchThatExceedsTheTransactionTimeoutBlamesNoEvent() throws SQLException {
    Stack.queue(name, "log." + name, Collections.nCopies(63, name));
    var manager = new JdbcTransactionManager(Stack.POOL);
    manager.setDefaultTimeout(4);
    context.registerBean(SimpleMeterRegistry.class);
    var calls = new AtomicInteger();
    start(
        context,
        manager,
        event -> {
          // Batches have grown to 32 events when 12 calls in a row are slow.
          if (event.seq() > 31) {
            new JdbcTemplate(Stack.POOL)
                .execute("SELECT pg_sleep(%s)".formatted(calls.incrementAndGet() > 12 ? 0 : 0.4));
          }
        });
    Stack.awaitLag(name, 0);

    var meters = context.getBean(MeterRegistry.class);
    assertThat(meters.get("inorder.handler.events").tag("result", "failed").counter().count())
        .isZero();
  }

  private void start(
      AnnotationConfigApplicationContext context,
      PlatformTransactionManager manager,
      Consumer<ReceivedEvent> handler) {
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", Map.of("name", name)));
    context.getBeanFactory().registerSingleton("manager", manager);
    context.registerBean(Handlers.class, () -> new Handlers(handler));
    context.register(InorderAutoConfiguration.class);
    context.refresh();
  }

  private static PlatformTransactionManager jpa(DataSource dataSource) {
    return Adapter.SPRING_JPA.manager(dataSource);
  }

  private static JpaTransactionManager jpa(
      DataSource dataSource, Consumer<LocalContainerEntityManagerFactoryBean> setUp) {
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(dataSource);
    factory.setPackagesToScan("no.entities");
    factory.setPersistenceProviderClass(HibernatePersistenceProvider.class);
    setUp.accept(factory);
    factory.afterPropertiesSet();
    return new JpaTransactionManager(requireNonNull(factory.getObject()));
  }

  private static void onBeforeCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            action.run();
          }
        });
  }

  private void refuse(InorderOutbox outbox) {
    assertThatThrownBy(() -> outbox.append(name + "b", "order.placed", "{}"))
        .isInstanceOf(EventRefusedException.class);
  }

  private InorderOutbox outbox() {
    return context.getBean(InorderOutbox.class);
  }

  private void write(DataSource dataSource, String what) {
    new JdbcTemplate(dataSource).update("INSERT INTO %s VALUES (?)".formatted(name), what);
  }

  private List<String> rows() throws SQLException {
    return Stack.query("SELECT what FROM " + name);
  }
}
