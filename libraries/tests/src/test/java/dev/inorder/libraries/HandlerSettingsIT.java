package dev.inorder.libraries;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

import dev.inorder.client.AroundTransaction;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.hibernate.Session;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/** The default of one event per transaction, the time limit, and the hook around a transaction. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class HandlerSettingsIT extends WorkerFixture {
  private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

  record Writer(String table) {
    @InorderHandler(subscription = "${name}", timeLimit = "2s")
    void handle(ReceivedEvent event) throws InterruptedException {
      new JdbcTemplate(Stack.POOL)
          .update("INSERT INTO %s (event) VALUES (txid_current())".formatted(table));
      if (event.flowId().endsWith("hanging")) {
        new CountDownLatch(1).await();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void eventsHaveTheirOwnTransactionsAndGoOnBesideOneThatHangs(Adapter adapter)
      throws SQLException {
    queue("hanging", "A", "A", "A", "B", "B");
    try (var context = Adapter.context(adapter.manager(Stack.POOL), name)) {
      context.registerBean(Writer.class, () -> new Writer(name));
      context.refresh();
      awaitError("time limit of 2000 ms", "Writer.handle");
      Stack.awaitLag(name, 1);
    }
    assertThat(effects()).hasSize(5).doesNotHaveDuplicates();
  }

  static class Tenants implements CurrentTenantIdentifierResolver<String> {
    @Override
    public String resolveCurrentTenantIdentifier() {
      return TENANT.orElse("default");
    }

    @Override
    public boolean validateExistingCurrentSessions() {
      return false;
    }
  }

  record Reader(EntityManager entities, List<Object> tenants) {
    @InorderHandler(subscription = "${name}")
    void handle() {
      tenants.add(entities.unwrap(Session.class).getTenantIdentifierValue());
    }
  }

  @Test
  void hookChoosesTheTenantBeforeHibernateReadsIt() throws SQLException {
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(Stack.POOL);
    factory.setPackagesToScan("no.entities");
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setJpaPropertyMap(Map.of("hibernate.tenant_identifier_resolver", new Tenants()));
    factory.afterPropertiesSet();
    var entities = requireNonNull(factory.getObject());
    var reader =
        new Reader(
            SharedEntityManagerCreator.createSharedEntityManager(entities),
            new CopyOnWriteArrayList<>());
    AroundTransaction hook =
        (event, transaction) -> ScopedValue.where(TENANT, label(event)).call(transaction::call);
    queue("A", "B", "A");

    try (var context = Adapter.context(new JpaTransactionManager(entities), name)) {
      context.registerBean(Reader.class, () -> reader);
      context.registerBean(AroundTransaction.class, () -> hook);
      context.refresh();
      Stack.awaitLag(name, 0);
    }

    assertThat(reader.tenants()).containsExactlyInAnyOrder("A1", "B1", "A2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in the hook", "in the handler", "must call its second argument"})
  void eventFailsWhateverItsHookDoes(String error) throws SQLException {
    queue("A");
    start(
        worker(
                (_, _) -> {
                  throw new IllegalStateException("in the handler");
                })
            .around((_, transaction) -> {
              if (error.equals("in the hook")) {
                throw new IllegalStateException(error);
              }
              if (error.equals("in the handler")) {
                var _ = catchException(transaction::call);
              }
            }));
    awaitError(error);
  }
}
