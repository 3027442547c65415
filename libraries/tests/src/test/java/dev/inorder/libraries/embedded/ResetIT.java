package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.fixtures.FreePort;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.test.AutoConfigureInorderNode;
import dev.inorder.test.NodeTester;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.support.TransactionTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ResetIT extends Applications {
  private static final AtomicReference<List<String>> PROPERTIES = new AtomicReference<>(List.of());

  @SpringBootTest(
      classes = Parcels.class,
      properties = "inorder.embedded.enabled=true",
      webEnvironment = SpringBootTest.WebEnvironment.NONE)
  static class Plain {
    @DynamicPropertySource
    static void database(DynamicPropertyRegistry registry) {
      requireNonNull(PROPERTIES.get()).stream()
          .map(each -> each.substring(2).split("=", 2))
          .forEach(pair -> registry.add(pair[0], () -> pair[1]));
    }
  }

  @AutoConfigureInorderNode
  @Import(Chain.class)
  static class First extends Plain {}

  @AutoConfigureInorderNode
  static class Second extends Plain {}

  record Chain(InorderOutbox outbox) {
    @InorderHandler(subscription = "chain", kinds = "parcel.forwarded")
    void forward(ReceivedEvent event) {
      outbox.append(event.flowId(), event.seq() < 5 ? "parcel.forwarded" : "parcel.sent", "{}");
    }

    @InorderHandler(subscription = "chain", kinds = "parcel.lost")
    void fail() {
      throw new IllegalStateException("no trace of it");
    }
  }

  private final List<TestContextManager> tests = new ArrayList<>();

  @BeforeEach
  void shareProperties() {
    PROPERTIES.set(
        Stream.concat(
                database.properties().stream(),
                Stream.of(
                    "--inorder.flows=file:" + folder.resolve("flows"),
                    "--inorder.ports.producer=" + FreePort.find()))
            .toList());
  }

  @AfterEach
  void closeCachedContexts() {
    tests.forEach(test -> test.getTestContext().markApplicationContextDirty(null));
  }

  @Test
  void cachedContextsTakeTurnsAndEachTestStartsEmpty() throws Exception {
    var plain = begin(new Plain());
    Parcels.append(plain, "A", "sent");

    for (var test : List.of(new First(), new Second(), new First())) {
      var context = begin(test);
      var inorder = context.getBean(NodeTester.class);
      assertThat(inorder.appended()).isEmpty();
      database.jdbc().execute("DELETE FROM handled");
      IntStream.range(0, 20)
          .forEach(flow ->
              Parcels.append(context, "A" + flow, test instanceof First ? "forwarded" : "sent"));

      inorder.awaitHandled(Duration.ofMinutes(2));

      assertThat(database.handled()).hasSize(20);
      assertThat(contexts)
          .filteredOn(each -> each.getBean("inorderWorkers", Lifecycle.class).isRunning())
          .containsOnly(context);
      assertThat(inorder.appended("A0"))
          .last()
          .extracting(ReceivedEvent::kind)
          .isEqualTo("parcel.sent");
    }

    Parcels.append(begin(new Plain()), "B", "sent");
    eventually(() -> assertThat(database.handled()).contains("B parcel.sent"));
  }

  @Test
  @Tag("one-boot")
  void waitNamesTheFailureAndDeliveriesAppendToTheRealOutbox() throws Exception {
    var context = begin(new First());
    var inorder = context.getBean(NodeTester.class);
    inorder.deliver("A", "parcel.forwarded", "{}");
    inorder.awaitHandled(Duration.ofMinutes(2));
    assertThat(database.handled()).containsExactly("A parcel.sent");

    Parcels.append(context, "A", "lost");

    eventually(() ->
        assertThatThrownBy(() -> inorder.awaitHandled(Duration.ZERO))
            .hasMessageContaining("no trace of it"));
    assertThatThrownBy(() ->
            context
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> inorder.awaitHandled()))
        .hasMessageContaining("outside a transaction");
  }

  @Test
  @Tag("one-boot")
  void resetSparesTheApplicationsTablesAndDatabasesThatWereUsedOutsideTests() throws Exception {
    var inorder = begin(new Second()).getBean(NodeTester.class);
    Parcels.append(
        start(
            database,
            "--inorder.name=other",
            "--inorder.schemas.outbox=other",
            "--inorder.schemas.inbox=inbox_of"),
        "O",
        "sent");
    inorder.reset();
    assertThat(database.rows("SELECT nspname FROM pg_namespace"))
        .contains("other", "inbox_of", "inbox_of_other");

    database.jdbc().execute("CREATE TABLE inbox.mail ()");
    assertThatThrownBy(inorder::reset).hasMessageContaining("with the application [mail]");
    database.jdbc().execute("DROP TABLE inbox.mail");

    // The node's role does not own the schemas, as is usual in production.
    var role = Database.create().name();
    for (var objects : List.of("", "ALL TABLES IN", "ALL SEQUENCES IN", "ALL FUNCTIONS IN")) {
      database
          .jdbc()
          .execute(
              "GRANT ALL ON %s SCHEMA outbox, inbox, inbox_application TO %s"
                  .formatted(objects, role));
    }
    Parcels.append(
        start(database, "--inorder.database=" + database.url() + "?user=" + role), "A", "sent");
    assertThatThrownBy(inorder::reset).hasMessageContaining("outside a test");
    assertThat(database.rows("SELECT flow_id FROM outbox.flow")).containsExactly("A");
  }

  @Test
  @Tag("one-boot")
  void eventsOfAReleaseThatRecordedNoNameAreNotTakenForATests() throws Exception {
    var context = begin(new Second());
    Parcels.append(context, "A", "sent");
    for (var schema : List.of("outbox", "inbox", "inbox_application")) {
      database
          .jdbc()
          .execute(
              "DROP TABLE %s.own_name; COMMENT ON TABLE %<s.identity IS NULL".formatted(schema));
    }

    assertThatThrownBy(context.getBean(NodeTester.class)::reset)
        .hasMessageContaining("outside a test");
  }

  @Test
  @Tag("one-boot")
  void renamedEventNamesAResetWhoseCodeWorksOnce() throws IOException {
    var type = "{type: parcel, initial: a, states: {a: {on: {posted: a}}}}";
    Files.writeString(folder.resolve("flows/parcel.yaml"), type);
    Parcels.append(start(database), "A", "posted");
    closeContexts();
    Files.writeString(folder.resolve("flows/parcel.yaml"), type.replace("posted", "sent"));

    assertThatThrownBy(() -> start(database))
        .rootCause()
        .hasMessageEndingWith("--inorder.test.reset=true");
    var question =
        assertThatThrownBy(() -> start(database, "--inorder.test.reset=true"))
            .rootCause()
            .hasMessageContaining(database.name())
            .actual();
    var confirmation = "--" + String.valueOf(question.getMessage()).replaceFirst(".* ", "");
    Parcels.append(start(database, confirmation), "B", "sent");
    closeContexts();
    start(database, confirmation);

    assertThat(database.rows("SELECT flow_id FROM outbox.flow")).containsExactly("B");
  }

  /** Does what JUnit and Spring do before a test method. */
  private ConfigurableApplicationContext begin(Object test) throws Exception {
    var manager = new TestContextManager(test.getClass());
    tests.add(manager);
    manager.prepareTestInstance(test);
    manager.beforeTestMethod(test, Object.class.getMethod("toString"));
    var context = (ConfigurableApplicationContext) manager.getTestContext().getApplicationContext();
    contexts.add(context);
    return context;
  }
}
