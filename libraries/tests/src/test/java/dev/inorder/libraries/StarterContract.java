package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.inorder.client.AppendRefusedException.Reason;
import dev.inorder.client.EraseRefusedException;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Violation;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.FlowNotErasedException;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/** What the starter does with every transaction manager. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StarterContract {
  /** The flow type and the subscription. */
  final String name;

  final ConfigurableApplicationContext context;
  final InorderOutbox outbox;
  final TransactionTemplate transaction;

  record Placed(BigDecimal total, LocalDate dueDate) {}

  record Now(Runnable action) {}

  record BeforeCommit(Runnable action) {}

  private record Bad(String flow, String kind, String payload, String error) {
    Bad(String kind, String payload, String error) {
      this(Stack.newName(), kind, payload, error);
    }
  }

  /** Writes a row in the way of the application under test. */
  interface Items {
    void add(String id, BigDecimal total);
  }

  /** Its transactions and handlers are called through a proxy. */
  static class Shop {
    private final InorderOutbox outbox;
    private final Items items;
    private final List<Object> received = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> release = new CompletableFuture<>();

    Shop(InorderOutbox outbox, Items items) {
      this.outbox = outbox;
      this.items = items;
    }

    @Transactional
    void place(String flow, String kind, Object payload, Runnable then) {
      items.add("order " + flow, BigDecimal.ONE);
      outbox.append(flow, kind, payload);
      then.run();
    }

    @Transactional
    @InorderHandler(subscription = "${name}", kinds = "${name}.placed")
    void reserve(Placed placed, ReceivedEvent event) {
      items.add("stock " + event.flowId(), placed.total());
      received.add(placed);
    }

    @InorderHandler(subscription = "${name}", kinds = "${name}.note.*")
    void note(Map<String, Object> payload) {
      received.add(payload);
    }

    @InorderHandler(subscription = "${name}", kinds = "${name}.note.raw")
    void raw(String json) {
      received.add(json);
    }

    @InorderHandler(subscription = "${name}", kinds = "${name}.careless")
    void careless(ReceivedEvent event) {
      items.add("stock " + event.flowId(), BigDecimal.ONE);
      assertThatThrownBy(() -> outbox.append(event.flowId(), "order.placed", "{}"))
          .isInstanceOf(EventRefusedException.class);
    }

    @InorderHandler(subscription = "${name}", kinds = "${name}.@erased")
    void forget(ReceivedEvent event) {
      items.add("forgotten " + event.flowId(), BigDecimal.ONE);
    }

    @EventListener
    public void now(Now event) {
      event.action().run();
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    public void beforeCommit(BeforeCommit event) {
      event.action().run();
    }

    @InorderHandler(subscription = "${name}", kinds = "${name}.hang")
    void hang() {
      release.join();
    }

    void release() {
      release.complete(true);
    }

    List<Object> received() {
      return received;
    }
  }

  StarterContract(String name, Class<?> application) {
    this.name = name;
    Stack.register(name, "{\"type\":\"%s\"}".formatted(name));
    Stack.subscribe(name, name + ".*", name + ".@erased");
    Stack.execute(
        "CREATE TABLE IF NOT EXISTS item (id text PRIMARY KEY, total numeric CHECK (total >= 0))");
    context =
        new SpringApplicationBuilder(application, Shop.class)
            .web(WebApplicationType.NONE)
            .logStartupInfo(false)
            .run(
                "--name=" + name,
                "--spring.datasource.url=" + Stack.APP_URL,
                "--spring.datasource.hikari.auto-commit=false",
                "--spring.jackson.property-naming-strategy=SNAKE_CASE",
                "--inorder.handlers.stuck-after=3s",
                "--inorder.handlers.poll-interval=20ms");
    outbox = context.getBean(InorderOutbox.class);
    transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
  }

  @AfterAll
  void stop() {
    context.close();
  }

  @Test
  void runsOnTheIntendedSpringBoot() {
    assertThat(SpringBootVersion.getVersion()).isEqualTo(System.getProperty("expected.boot"));
  }

  @Test
  void recordTravelsFromTransactionToHandlerWithTheApplicationsMapper() {
    var flow = Stack.newName();
    var placed = new Placed(new BigDecimal("12345678901234567890.10"), LocalDate.of(2030, 1, 2));
    shop().place(flow, name + ".placed", placed, () -> {});

    Stack.eventually(() -> assertThat(items(flow)).containsExactly("order", "stock"));
    assertThat(shop().received()).contains(placed);
    assertThat(Stack.committed(flow))
        .singleElement()
        .asString()
        .contains("{\"due_date\":\"2030-01-02\",\"total\":12345678901234567890.10}");
    assertThat(count("inorder.appends", "result", "appended")).isPositive();
    Stack.eventually(() ->
        assertThat(count("inorder.handler.events", "subscription", name, "result", "handled"))
            .isPositive());
  }

  @Test
  void mostSpecificMethodGetsTheEventWithExactNumbers() {
    var flow = Stack.newName();
    transaction.executeWithoutResult(status -> {
      outbox.append(
          outbox
              .event(flow, name + ".note.a.b", Map.of("n", new BigDecimal("0.10")))
              .withExpectedSeq(0));
      outbox.append(flow, name + ".note.raw", "{ \"n\": 0.20 }");
    });
    Stack.eventually(() ->
        assertThat(shop().received())
            .containsSubsequence(Map.of("n", new BigDecimal("0.10")), "{\"n\":0.20}"));
  }

  @Test
  void rollbackTakesTheEventWithIt() throws SQLException {
    var flow = Stack.newName();
    assertThatThrownBy(() ->
            shop()
                .place(
                    flow,
                    "log.a",
                    "{}",
                    () -> {
                      throw new IllegalStateException("declined");
                    }))
        .hasMessage("declined");
    assertThat(items(flow)).isEmpty();
    assertThat(Stack.committed(flow)).isEmpty();
  }

  @Test
  void appendUsesNoSavepoint() {
    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    transaction.executeWithoutResult(status -> {
      var pid = jdbc.queryForObject("SELECT pg_backend_pid()", Integer.class);
      outbox.append(Stack.newName(), "log.a", "{}");
      assertThat(Stack.POSTGRES.query("SELECT query FROM pg_stat_activity WHERE pid = " + pid))
          .contains("append_validated")
          .doesNotContain("SAVEPOINT");
    });
  }

  @Test
  void caughtRefusalStillRollsBack() throws SQLException {
    for (var kind : List.of("order.placed", "order.shipped")) {
      var flow = Stack.newName();
      Runnable refused =
          () ->
              assertThatThrownBy(() -> outbox.append(flow + "b", kind, "{}"))
                  .isInstanceOf(EventRefusedException.class);
      assertThatThrownBy(() -> shop().place(flow, "log.a", "{}", refused))
          .isInstanceOf(UnexpectedRollbackException.class);
      assertThat(items(flow)).isEmpty();
    }
    assertThat(count("inorder.appends", "result", "invalid_transition")).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"order.placed", "order.shipped"})
  void refusalThatIsCaughtDuringTheCommitStillRollsBack(String kind) throws SQLException {
    var flow = Stack.newName();
    var refusals = new AtomicInteger();
    Runnable refused =
        () -> {
          assertThatThrownBy(() -> outbox.append(flow + "b", kind, "{}"))
              .isInstanceOf(EventRefusedException.class);
          refusals.incrementAndGet();
        };
    Runnable inCallback = () -> beforeCommit(refused);
    Runnable inCompletion =
        () ->
            TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                  @Override
                  public void beforeCompletion() {
                    refused.run();
                  }
                });
    for (var then : List.of(inCallback, inCompletion)) {
      assertThatThrownBy(() -> shop().place(flow, "log.a", "{}", then))
          .isInstanceOf(UnexpectedRollbackException.class);
    }
    assertThat(refusals).hasValue(2);
    assertThat(items(flow)).isEmpty();
    assertThat(Stack.committed(flow)).isEmpty();
  }

  @Test
  void plainListenerAppendsInOrderEvenDuringTheCommit() {
    var flow = Stack.newName();
    transaction.executeWithoutResult(status -> {
      context.publishEvent(new Now(() -> outbox.append(flow, "log.a", "{}")));
      outbox.append(flow, "log.b", "{}");
      beforeCommit(() -> context.publishEvent(new Now(() -> outbox.append(flow, "log.c", "{}"))));
    });
    assertThat(String.join("", Stack.committed(flow)))
        .containsSubsequence("log.a", "log.b", "log.c");
  }

  @Test
  void beforeCommitListenerCannotAppendNorBeDroppedUnnoticed() throws SQLException {
    var flow = Stack.newName();
    Runnable publish =
        () -> context.publishEvent(new BeforeCommit(() -> outbox.append(flow, "log.b", "{}")));

    assertThatThrownBy(() -> shop().place(flow, "log.a", "{}", publish))
        .hasMessageContaining("beforeCommit appends from a BEFORE_COMMIT listener");
    assertThatThrownBy(() -> shop().place(flow, "log.a", "{}", () -> beforeCommit(publish)))
        .hasMessageContaining("Spring would never call the BEFORE_COMMIT listener");
    assertThat(items(flow)).isEmpty();
    assertThat(Stack.committed(flow)).isEmpty();

    var calls = new AtomicInteger();
    shop()
        .place(
            flow,
            "log.a",
            "{}",
            () -> context.publishEvent(new BeforeCommit(calls::incrementAndGet)));
    assertThat(calls).hasValue(1);
  }

  @Test
  void idThatWasMadeFromAMissingValueIsRefused() {
    var flow = Stack.newName() + ":" + null;
    assertThatThrownBy(() -> shop().place(flow, "log.a", "{}", () -> {}))
        .isInstanceOf(EventRefusedException.class)
        .hasMessageContaining("a part of it is missing");
  }

  private static void beforeCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            action.run();
          }
        });
  }

  @Test
  void erasureCommitsWithTheTransactionAndReachesItsHandler() {
    var flow = Stack.newName();
    shop().place(flow, name + ".placed", "{\"total\":1}", () -> {});

    assertThatThrownBy(() -> outbox.erase(flow, "test", "asked"))
        .hasMessageContaining("InorderOutbox.erase needs an open transaction");
    assertThatThrownBy(
            () -> transaction.execute(status -> outbox.erase(flow + "?", "test", "asked")))
        .isInstanceOfSatisfying(
            FlowNotErasedException.class,
            refusal ->
                assertThat(refusal.reason()).isEqualTo(EraseRefusedException.Reason.UNKNOWN_FLOW));
    transaction.executeWithoutResult(status -> outbox.erase(flow, "test", "asked"));

    Stack.eventually(() -> assertThat(items(flow)).containsExactly("forgotten", "order", "stock"));
  }

  @Test
  void healthIsDownWhileABatchIsStuck() {
    var flow = Stack.newName();
    transaction.executeWithoutResult(status -> outbox.append(flow, name + ".hang", "{}"));
    try {
      Stack.eventually(() -> assertThat(health()).startsWith("DOWN").contains("stuck", flow));
    } finally {
      shop().release();
    }
    Stack.eventually(() -> assertThat(health()).startsWith("UP"));
  }

  @Test
  void refusalNamesItsReasonAndPointer() {
    var refusal =
        catchThrowableOfType(
            EventRefusedException.class,
            () -> shop().place(Stack.newName(), "order.placed", Map.of("total", -1), () -> {}));
    assertThat(refusal.reason()).isEqualTo(Reason.INVALID_REQUEST);
    assertThat(refusal.violations())
        .extracting(Violation::pointer)
        .containsExactly("/payload/total");
  }

  @Test
  void appendFailsWithoutAnOpenTransactionOnItsDataSource() {
    var flow = Stack.newName();
    Runnable refused =
        () -> {
          // This binds a connection to the thread, which the pool hands out without autocommit.
          new JdbcTemplate(context.getBean(DataSource.class)).execute("SELECT 1");
          assertThatThrownBy(() -> outbox.append(flow, "log.a", "{}"))
              .isInstanceOf(IllegalTransactionStateException.class)
              .hasMessageContaining("InorderOutbox.append needs");
        };
    refused.run();
    for (int propagation :
        List.of(
            TransactionDefinition.PROPAGATION_SUPPORTS,
            TransactionDefinition.PROPAGATION_NOT_SUPPORTED)) {
      var without = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
      without.setPropagationBehavior(propagation);
      without.executeWithoutResult(status -> refused.run());
    }
    assertThatThrownBy(() ->
            new TransactionTemplate(new JdbcTransactionManager(Stack.POOL))
                .executeWithoutResult(status -> refused.run()))
        .hasMessageContaining("cannot commit");
    assertThat(Stack.committed(flow)).isEmpty();
  }

  @Test
  void appendAfterTheCommitFails() {
    List<Throwable> errors = new CopyOnWriteArrayList<>();
    transaction.executeWithoutResult(status ->
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void afterCommit() {
                afterCompletion(STATUS_COMMITTED);
              }

              @Override
              public void afterCompletion(int outcome) {
                errors.add(
                    catchThrowableOfType(
                        RuntimeException.class, () -> outbox.append("late", "log.a", "{}")));
                // This seems to start a transaction, but takes part in the one that has ended.
                errors.add(
                    catchThrowableOfType(
                        RuntimeException.class,
                        () -> transaction.execute(late -> outbox.append("late", "log.a", "{}"))));
              }
            }));
    assertThat(errors).hasSize(4).allMatch(IllegalTransactionStateException.class::isInstance);
    assertThat(Stack.committed("late")).isEmpty();
  }

  @Test
  void appendInANewTransactionAfterTheCommitWorks() {
    var flow = Stack.newName();
    var fresh = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    fresh.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    transaction.executeWithoutResult(status -> {
      fresh.executeWithoutResult(inner -> outbox.append(flow, "log.a", "{}"));
      outbox.append(flow, "log.b", "{}");
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCompletion(int outcome) {
              fresh.executeWithoutResult(inner -> outbox.append(flow, "log.c", "{}"));
            }
          });
    });
    assertThat(Stack.committed(flow)).hasSize(3);
    assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
  }

  @Test
  void failingEventsOfABatchAreReportedAndTheOthersHandled() throws SQLException {
    var good = List.of(Stack.newName(), Stack.newName());
    var bad =
        List.of(
            new Bad("placed", "{\"total\":-1}", "item_total_check"),
            new Bad("placed", "{\"total\":\"x\"}", "BigDecimal"),
            new Bad("other", "{}", "No @InorderHandler method"),
            new Bad("careless", "{}", "rollback-only"));
    Stack.awaitLag(name, 0);
    context.stop();
    transaction.executeWithoutResult(status -> {
      outbox.append(good.get(0), name + ".placed", "{\"total\":1}");
      bad.forEach(event -> outbox.append(event.flow(), name + "." + event.kind(), event.payload()));
      outbox.append(good.get(1), name + ".placed", "{\"total\":1,\"added_later\":1}");
    });
    Stack.awaitLag(name, 6);
    context.start();

    for (var flow : good) {
      Stack.eventually(() -> assertThat(items(flow)).containsExactly("stock"));
    }
    for (var failure : bad) {
      var flow = failure.flow();
      Stack.eventually(() ->
          assertThat(
                  Stack.request(Stack.CONSUMER, "GET", "/projection/" + flow, "")
                      .path("subscriptions")
                      .toString())
              .contains(failure.error()));
      assertThat(items(flow)).isEmpty();
      Stack.request(
          Stack.CONSUMER,
          "POST",
          "/subscriptions/%s/flows/%s/skip".formatted(name, flow),
          "{\"actor\":\"test\",\"reason\":\"test\",\"seq\":1}");
    }
    Stack.eventually(() ->
        assertThat(count("inorder.handler.events", "subscription", name, "result", "failed"))
            .isGreaterThanOrEqualTo(4));
  }

  @Test
  void healthIsDownWhileEventsCannotBeTaken() {
    Stack.eventually(() -> assertThat(health()).startsWith("UP").contains(name + "=running"));
    Stack.POSTGRES.query("REVOKE EXECUTE ON FUNCTION inbox.take FROM app");
    try {
      Stack.eventually(() -> assertThat(health()).startsWith("DOWN").contains("GRANT EXECUTE"));
    } finally {
      Stack.POSTGRES.query("GRANT EXECUTE ON FUNCTION inbox.take TO app");
    }
    Stack.eventually(() -> assertThat(health()).startsWith("UP"));
  }

  Shop shop() {
    return context.getBean(Shop.class);
  }

  /** By reflection, because the health classes are in another package in Spring Boot 4. */
  private String health() throws ReflectiveOperationException {
    var registry = context.getBean("healthContributorRegistry");
    var find = registry.getClass().getMethod("getContributor", String.class);
    ReflectionUtils.makeAccessible(find);
    var indicator = find.invoke(registry, "inorder");
    var health = indicator.getClass().getMethod("health");
    ReflectionUtils.makeAccessible(health);
    return health.invoke(indicator).toString();
  }

  private double count(String meter, String... tags) {
    return context.getBean(MeterRegistry.class).get(meter).tags(tags).counter().count();
  }

  static List<String> items(String flow) throws SQLException {
    return Stack.query(
        "SELECT split_part(id, ' ', 1) FROM item WHERE id LIKE '%% %s' ORDER BY id"
            .formatted(flow));
  }
}
