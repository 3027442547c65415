package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;

import dev.inorder.client.Erasure;
import dev.inorder.client.NewEvent;
import dev.inorder.client.RecordedEvent;
import dev.inorder.event.EventReader;
import dev.inorder.spring.EventRefusedException;
import dev.inorder.spring.FlowNotErasedException;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.test.AutoConfigureInorder;
import dev.inorder.test.InorderTester;
import dev.inorder.types.FlowFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The test kit on H2 and the real outbox give the same results, messages and events. */
@EnabledIf(Stack.NEEDED)
@JdbcSlice
@AutoConfigureInorder
@ContextConfiguration(classes = KitOutboxIT.Empty.class)
@TestPropertySource(properties = "inorder.flows=classpath:kit-flows/")
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Tag("proof")
class KitOutboxIT {
  private static final String WEIGHT = "{ \"net_weight\": 1.50 }";
  private static final AnnotationConfigApplicationContext REAL =
      new AnnotationConfigApplicationContext();

  @Configuration(proxyBeanMethods = false)
  static class Empty {}

  /** Calls one outbox, and records the results. */
  record Script(BeanFactory beans, String flow, List<String> results, List<String> texts) {
    NewEvent event(String kind) {
      return NewEvent.of(flow, kind, WEIGHT);
    }

    InorderOutbox outbox() {
      return beans.getBean(InorderOutbox.class);
    }

    void append(String... kinds) {
      Stream.of(kinds).forEach(kind -> append(event(kind)));
    }

    void append(NewEvent event) {
      call(() -> outbox().append(event));
    }

    void erase(Erasure erasure) {
      call(() -> outbox().erase(erasure));
    }

    void read(String type) {
      in(
          PROPAGATION_SUPPORTS,
          status -> {
            var state = outbox().readFlow(flow, type);
            results.add(state.seq() + state.state() + state.legal());
          });
    }

    void readEvents(long afterSeq) {
      var events = outbox().readEvents(flow, afterSeq);
      results.add(events.stream().map(RecordedEvent::seq).toList().toString());
      texts.add(events.toString());
    }

    void call(LongSupplier call) {
      in(PROPAGATION_REQUIRED, status -> results.add("" + call.getAsLong()));
    }

    void in(int propagation, Consumer<TransactionStatus> work) {
      var template = new TransactionTemplate(beans.getBean(PlatformTransactionManager.class));
      template.setPropagationBehavior(propagation);
      try {
        template.executeWithoutResult(work);
      } catch (RuntimeException e) {
        results.add(
            e instanceof EventRefusedException refused
                ? refused.reason() + "" + refused.violations().size()
                : e instanceof FlowNotErasedException kept
                    ? kept.reason().name()
                    : e.getClass().getSimpleName());
        // These two name a remedy or a size that only one of the outboxes knows.
        texts.add(
            e.toString().replaceFirst("(unknown flow type \\w+|the event (?=has|may)).*", "$1"));
      }
    }

    /** Lets another thread's call wait for this transaction. */
    void race(Consumer<TransactionStatus> first, Runnable second) {
      var done = new CompletableFuture<Boolean>();
      var other =
          new Thread(() -> {
            second.run();
            done.complete(true);
          });
      in(
          PROPAGATION_REQUIRED,
          status -> {
            first.accept(status);
            other.start();
            Stack.eventually(() -> assertThat(isWaiting(other)).isTrue());
          });
      done.join();
    }

    private boolean isWaiting(Thread other) {
      return beans.equals(REAL)
          ? Stack.POSTGRES
              .query("SELECT DISTINCT 'waits' FROM pg_locks WHERE NOT granted")
              .contains("waits")
          : other.getState() == Thread.State.TIMED_WAITING;
    }
  }

  @BeforeAll
  static void start() throws IOException {
    var flows = new ClassPathResource("kit-flows").getFile().toPath();
    for (var type : List.of("parcel", "diary")) {
      Stack.register(type, FlowFolder.around(flows).read(flows.resolve(type + ".yaml")).json());
    }
    REAL.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(Stack.POOL));
    REAL.register(InorderAutoConfiguration.class);
    REAL.refresh();
  }

  @AfterAll
  static void stop() {
    REAL.close();
  }

  private static Arguments gives(String results, Consumer<Script> script) {
    return arguments(results, script);
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        gives(
            "INVALID_TRANSITION0 1 INVALID_TRANSITION0 INVALID_TRANSITION0 INVALID_TRANSITION0 2 3 INVALID_TRANSITION0",
            s -> {
              s.append("parcel.sent", "parcel.packed", "parcel.packed", "parcel.typo", "diary.a");
              s.append("parcel.weighed", "parcel.expired", "parcel.sent");
            }),
        gives(
            "INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST0 INVALID_REQUEST0 1",
            s -> {
              s.append(NewEvent.of(s.flow(), "parcel.packed", "{\"net_weight\":-1}"));
              s.append(s.event("parcel.packed").withSchema(2));
              s.append(s.event("parcel.packed").withSchema(3));
              s.append(s.event("diary.a").withSchema(0));
              s.append(s.event("diary.a").withSchema(65_536));
              s.append(s.event("diary.a").withSchema(7));
            }),
        gives(
            "INVALID_REQUEST0 INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST1 INVALID_REQUEST0",
            s -> {
              s.append("sale.made", "reserved", "diary.@erased");
              s.append(NewEvent.of("", "diary.a", "{}"));
              s.append(NewEvent.of(s.flow(), "diary.a", "[]"));
              s.append(s.event("diary.a").withEventId(".."));
              s.append(
                  NewEvent.of(
                      s.flow(), "diary.a", "{\"a\":\"%s\"}".formatted("x".repeat(262_100))));
            }),
        gives(
            "STALE0 INVALID_REQUEST0 1 STALE0 STALE0 2",
            s -> {
              s.append(s.event("parcel.packed").withExpectedSeq(1));
              s.append(s.event("parcel.packed").withExpectedSeq(-1));
              s.append(s.event("parcel.packed").withExpectedSeq(0));
              s.append(s.event("parcel.packed").withExpectedSeq(0));
              s.append(s.event("diary.a").withExpectedSeq(5));
              s.append(s.event("parcel.sent").withExpectedSeq(1));
            }),
        gives(
            "1 2 1 1 1 CONFLICT0 CONFLICT0 CONFLICT0 CONFLICT0",
            s -> {
              var id = s.flow();
              var first = s.event("parcel.packed").withEventId(id);
              s.append(first);
              s.append("parcel.sent");
              s.append(first);
              s.append(first.withExpectedSeq(0));
              s.append(NewEvent.of(id, first.kind(), "{\"net_weight\":1.50}").withEventId(id));
              s.append(first.withExpectedSeq(2));
              s.append(s.event("parcel.arrived").withEventId(id));
              s.append(NewEvent.of(id, first.kind(), "{\"net_weight\":2}").withEventId(id));
              s.append(NewEvent.of(id + "b", first.kind(), WEIGHT).withEventId(id));
            }),
        gives(
            "UNKNOWN_FLOW 1 INVALID_REQUEST INVALID_REQUEST 2 2 3 3 INVALID_TRANSITION0",
            s -> {
              var erasure = Erasure.of(s.flow(), "anna", "ticket 7");
              s.erase(erasure);
              s.append("diary.a");
              s.erase(Erasure.of(s.flow(), " ", "ticket 7"));
              s.erase(Erasure.of(s.flow(), "anna", "x".repeat(1_001)));
              s.erase(erasure.asDryRun());
              s.append("diary.b");
              s.erase(erasure);
              s.erase(erasure);
              s.append("diary.c");
            }));
  }

  static Stream<Arguments> transactions() {
    return Stream.of(
        gives(
            "1 1 INVALID_REQUEST1 UnexpectedRollbackException 1",
            s -> {
              s.in(PROPAGATION_REQUIRED, status -> rolledBack(s, status, "diary.a"));
              s.in(PROPAGATION_REQUIRED, status -> s.append("diary.b", "reserved"));
              s.append("diary.c");
            }),
        gives(
            "1 1 2 INVALID_TRANSITION0 UnexpectedRollbackException 2 3",
            s ->
                s.in(
                    PROPAGATION_REQUIRED,
                    outer -> {
                      s.in(PROPAGATION_NESTED, status -> rolledBack(s, status, "diary.a"));
                      s.append("diary.b");
                      s.in(PROPAGATION_NESTED, status -> s.append("diary.c", "parcel.sent"));
                      s.in(PROPAGATION_NESTED, status -> s.append("diary.d"));
                      s.append("diary.e");
                    })),
        gives(
            "1 1 2",
            s -> {
              s.in(
                  PROPAGATION_REQUIRED,
                  outer -> {
                    s.in(
                        PROPAGATION_REQUIRES_NEW,
                        status -> s.append(NewEvent.of(s.flow() + "b", "diary.a", "{}")));
                    rolledBack(s, outer, "diary.b");
                  });
              s.append(NewEvent.of(s.flow() + "b", "diary.c", "{}"));
            }),
        gives(
            "1 INVALID_TRANSITION0 UnexpectedRollbackException",
            s ->
                s.in(
                    PROPAGATION_REQUIRED,
                    status -> {
                      s.append("diary.a");
                      TransactionSynchronizationManager.registerSynchronization(
                          new TransactionSynchronization() {
                            @Override
                            public void beforeCommit(boolean readOnly) {
                              s.append("parcel.sent");
                            }
                          });
                    })),
        gives(
            "1 INVALID_TRANSITION0",
            s -> s.race(status -> s.append("parcel.packed"), () -> s.append("parcel.packed"))),
        gives(
            "1 1",
            s -> s.race(status -> rolledBack(s, status, "diary.a"), () -> s.append("diary.b"))),
        gives(
            "1 1",
            s -> {
              var event = s.event("diary.a").withEventId(s.flow());
              s.race(status -> s.append(event), () -> s.append(event));
            }));
  }

  static Stream<Arguments> reads() {
    return Stream.of(
        gives(
            "0new[parcel.packed] [] 1 2 2packed[parcel.expired, parcel.sent, parcel.weighed] [1, 2] [2] 3 3gone[]",
            s -> {
              s.read("parcel");
              s.readEvents(0);
              s.append(s.event("parcel.packed").withEventId(s.flow() + "a"));
              s.append(s.event("parcel.weighed").withEventId(s.flow() + "b"));
              s.read("parcel");
              s.readEvents(0);
              s.readEvents(1);
              s.append("parcel.expired");
              s.read("parcel");
            }),
        gives(
            "0opennull 1 1opennull UncategorizedSQLException UncategorizedSQLException 2 2@erased[]",
            s -> {
              s.read("diary");
              s.in(
                  PROPAGATION_REQUIRED,
                  status -> {
                    s.append("diary.a");
                    s.read("diary");
                  });
              s.read("parcel");
              s.read("typo");
              s.erase(Erasure.of(s.flow(), "support", "a test"));
              s.read("diary");
            }));
  }

  private static void rolledBack(Script script, TransactionStatus status, String kind) {
    script.append(kind);
    status.setRollbackOnly();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"refusals", "transactions", "reads"})
  void bothOutboxesAgree(
      String expected,
      Consumer<Script> script,
      @Autowired ApplicationContext context,
      @Autowired InorderTester inorder) {
    var flow = Stack.newName();
    var real = new Script(REAL, flow, new ArrayList<>(), new ArrayList<>());
    var kit = new Script(context, flow, new ArrayList<>(), new ArrayList<>());

    script.accept(real);
    script.accept(kit);

    assertThat(String.join(" ", real.results())).isEqualTo(expected);
    assertThat(kit.results()).isEqualTo(real.results());
    assertThat(kit.texts()).isEqualTo(real.texts());
    var events = inorder.appended(flow);
    // The producer deletes the events of an erased flow at a time of its own.
    if (events.stream().noneMatch(event -> event.kind().endsWith("@erased"))) {
      assertThat(events)
          .map(event -> List.of(event.seq(), event.kind(), event.schema(), event.payload()))
          .isEqualTo(
              Stack.committed(flow).stream()
                  .map(EventReader::readStored)
                  .map(e -> List.of(e.seq(), e.kind().value(), e.schema(), e.data().text()))
                  .toList());
    }
  }
}
