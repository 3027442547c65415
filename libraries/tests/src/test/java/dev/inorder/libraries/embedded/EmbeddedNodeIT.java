package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.NewEvent;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class EmbeddedNodeIT extends Applications {
  record Selective(JdbcTemplate jdbc) {
    @InorderHandler(subscription = "billing", kinds = "parcel.weighed", source = "depot")
    void firstVersion(ReceivedEvent event) {
      Parcels.note(jdbc, event, "depot");
    }

    @InorderHandler(
        subscription = "billing",
        kinds = "parcel.weighed",
        source = "depot",
        schema = 2)
    void secondVersion(ReceivedEvent event) {
      Parcels.note(jdbc, event, "depot 2");
    }

    @InorderHandler(subscription = "billing", kinds = "parcel.weighed", schema = 1)
    void anySource(ReceivedEvent event) {
      Parcels.note(jdbc, event, "any 1");
    }

    @InorderHandler(subscription = "billing")
    void ignore() {}
  }

  record FromNow(JdbcTemplate jdbc, ApplicationContext context) implements SmartLifecycle {
    @InorderHandler(subscription = "recent", kinds = "parcel.weighed", from = Worker.From.NOW)
    void handle(ReceivedEvent event) {
      Parcels.note(jdbc, event, "recent");
    }

    /** The workers start only after the event is applied. */
    @Override
    public void start() {
      assertThat(context.getBean("inorderWorkers", SmartLifecycle.class).isRunning()).isFalse();
      Parcels.append(context, "A", "weighed");
      eventually(
          () -> assertThat(jdbc.queryForList("SELECT FROM inbox_application.effect")).hasSize(1));
    }

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }

    @Override
    public int getPhase() {
      return 0;
    }
  }

  record Renamed(JdbcTemplate jdbc) {
    @InorderHandler(subscription = "following")
    void handle(ReceivedEvent event) {
      Parcels.note(jdbc, event, "renamed");
    }
  }

  static class LazyProxy implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof DataSource pool ? new LazyConnectionDataSourceProxy(pool) : bean;
    }
  }

  @Test
  void applicationHandlesItsOwnEventsAndLeavesNothingOpen() throws IOException {
    var context =
        start(
            database,
            PORTS,
            "--spring.application.name=Parcel Service",
            "--spring.main.lazy-initialization=true");
    Parcels.append(context, "A", "sent");
    eventually(() -> assertThat(database.handled()).containsExactly("A parcel.sent"));
    var node = context.getBean(EmbeddedNode.class);
    assertThat(get(node.consoleUrl())).contains("<html");
    assertThat(get(node.producerUrl().resolve("/readers"))).contains("\"parcel-service\"");
    eventually(() ->
        assertThat(get(node.consumerUrl().resolve("/metrics"))).contains("inorder_subscription"));

    context.stop();
    assertThat(node.fault()).contains("not running");
    context.start();
    Parcels.append(context, "A", "delivered");
    eventually(() ->
        assertThat(database.handled()).containsExactly("A parcel.sent", "A parcel.delivered"));

    context.close();
    var others =
        "SELECT application_name FROM pg_stat_activity WHERE usename = user AND pid <> pg_backend_pid()";
    eventually(() -> assertThat(database.rows(others)).isEmpty());
    eventually(() ->
        assertThat(Thread.getAllStackTraces().keySet())
            .filteredOn(thread -> !thread.isDaemon() && thread.getContextClassLoader() != null)
            .noneMatch(thread -> "inorder".equals(thread.getContextClassLoader().getName())));
  }

  @Test
  void byDefaultItOpensNoPortAndStillHandlesEvents() throws ReflectiveOperationException {
    var context = start(database);

    Parcels.append(context, "A", "sent");

    eventually(() -> assertThat(database.handled()).containsExactly("A parcel.sent"));
    assertThat(health(context)).startsWith("UP");
    assertThatThrownBy(context.getBean(EmbeddedNode.class)::producerUrl)
        .hasMessageContaining("has no port; set inorder.ports");
  }

  @Test
  @Tag("proof")
  void handlersSelectSourceAndSchemaAndNoOtherEventIsDropped() throws IOException {
    var depot =
        start(
            Database.create(),
            PORTS,
            "--inorder.name=depot",
            "--inorder.tokens.feed.application=" + TOKEN);
    var context =
        start(
            new SpringApplicationBuilder(Parcels.class, Selective.class),
            database,
            PORTS,
            "--inorder.upstreams.depot.url=" + depot.getBean(EmbeddedNode.class).producerUrl(),
            "--inorder.upstreams.depot.from=beginning",
            "--inorder.upstreams.depot.token=" + TOKEN);

    for (int schema : List.of(1, 2)) {
      weigh(depot, "A", schema);
      weigh(context, "B", schema);
    }

    eventually(
        () -> assertThat(database.handled()).containsExactly("A depot", "A depot 2", "B any 1"));
    var status =
        context.getBean(EmbeddedNode.class).consumerUrl().resolve("/subscriptions/billing");
    eventually(() ->
        assertThat(get(status)).contains("from source application with schema 2", "\"lag\":1"));
  }

  @Test
  @Tag("proof")
  void eventOfANewKindThatWaitsAtTheStartIsNotPassedOver() {
    start(database).close();
    database.jdbc().execute("SELECT outbox.append('A', 'parcel.scanned', '{}')");

    start(database, "--release=2");

    eventually(() -> assertThat(database.handled()).containsExactly("A parcel.scanned"));
  }

  @Test
  @Tag("proof")
  @Tag("one-boot")
  void oldReplicaHoldsAnEventOfANewKindUntilANewOneTakesIt() {
    start(database, "--release=2").close();
    var old = start(database, PORTS);

    Parcels.append(old, "A", "sent", "scanned", "delivered");

    var status = old.getBean(EmbeddedNode.class).consumerUrl().resolve("/subscriptions/tracking");
    eventually(() -> assertThat(get(status)).contains("No @InorderHandler method"));
    start(database, "--release=2");
    old.close();
    eventually(() ->
        assertThat(database.handled())
            .containsExactly("A parcel.sent", "A parcel.scanned", "A parcel.delivered"));
  }

  @Test
  @Tag("proof")
  @Tag("one-boot")
  void kindsThatARestoreHasUndoneAreDeclaredAgain() {
    start(database, "--release=2");
    var kinds = "SELECT definition FROM inbox.subscription";
    database
        .jdbc()
        .execute(
            "UPDATE inbox.subscription SET definition = '{\"kinds\":[\"parcel.sent\"],\"from\":\"beginning\"}'");

    PostgresServer.shared()
        .query(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '%s'"
                .formatted(database.name()));

    eventually(() -> assertThat(database.rows(kinds).toString()).contains("parcel.scanned"));
  }

  @Test
  @Tag("proof")
  void subscriptionFromNowGetsTheFirstEventOfTheFirstStart() {
    start(new SpringApplicationBuilder(Parcels.class, FromNow.class), database);

    eventually(() -> assertThat(database.handled()).containsExactly("A recent"));
  }

  @Test
  @Tag("proof")
  void propertiesRenameASubscriptionBeforeItsHandlerDeclaresIt() {
    Parcels.append(start(database), "A", "sent");
    eventually(() -> assertThat(database.handled()).hasSize(1));
    closeContexts();

    var context =
        start(
            new SpringApplicationBuilder(Parcels.class, Renamed.class),
            database,
            "--inorder.subscriptions.following.from.subscription=tracking");
    Parcels.append(context, "A", "delivered");

    eventually(() -> assertThat(database.handled()).containsExactly("A parcel.sent", "A renamed"));
  }

  @Test
  @Tag("proof")
  void deletedSubscriptionTurnsHealthDownAndIsNotCreatedAgain() throws Exception {
    var context = start(database);
    Parcels.append(context, "A", "sent");
    eventually(() -> assertThat(database.handled()).hasSize(1));

    database.jdbc().execute("DELETE FROM inbox.subscription");

    eventually(() -> assertThat(health(context)).contains("DOWN", "does not exist"));
    Awaitility.await()
        .during(Duration.ofSeconds(1))
        .until(() -> database.rows("SELECT name FROM inbox.subscription").isEmpty());
  }

  @Test
  @Tag("proof")
  void ownFeedMayHaveItsSourceIdAsKeyAndIsDownUnderAnother() throws Exception {
    assertThatThrownBy(() -> start(database, "--inorder.embedded.own-events=false"))
        .hasStackTraceContaining("The handlers would get nothing");
    start(
            database,
            "--inorder.embedded.own-events=false",
            "--inorder.upstreams.depot.from=now",
            "--inorder.upstreams.depot.url=" + FreePort.find())
        .close();
    var id = database.rows("SELECT id FROM outbox.identity").get(0);

    var context = start(database, "--inorder.upstreams.%s.from=beginning".formatted(id));
    Parcels.append(context, "A", "sent");
    eventually(() -> assertThat(database.handled()).containsExactly("A parcel.sent"));
    context.close();

    var byName = start(database);
    eventually(() -> assertThat(health(byName)).contains("DOWN", "cannot read its own feed"));
  }

  @Test
  @Tag("proof")
  @ExtendWith(OutputCaptureExtension.class)
  void mistypedKindAndRenamedApplicationAreExplained(CapturedOutput output) throws IOException {
    Files.writeString(
        folder.resolve("flows/parcel.yaml"),
        "{type: parcel, initial: a, states: {a: {on: {sent: a, deliverd: a}}}}");

    start(database, "--spring.application.name=post");
    eventually(() -> assertThat(output.getAll()).contains("is never called"));
    closeContexts();
    assertThatThrownBy(() -> start(database, "--spring.application.name=mail"))
        .rootCause()
        .hasMessageContaining("set inorder.name=post");

    assertThat(output.getAll())
        .contains("handler of parcel.delivered is never called", "APPLICATION FAILED TO START")
        .doesNotContain("names the kind parcel.sent");
  }

  @Test
  @Tag("proof")
  void faultyFlowFileIsNamedByItsLocation() throws IOException {
    Files.writeString(folder.resolve("flows/parcel.yaml"), "type: parcel\nstats: {}");

    assertThatThrownBy(() -> start(database))
        .rootCause()
        .hasMessageContaining("file:%s/flows/parcel.yaml:2".formatted(folder));
  }

  @Test
  @Tag("proof")
  void poolSettingsBehindAProxyReachTheNode() {
    assertThatThrownBy(() ->
            start(
                new SpringApplicationBuilder(Parcels.class, LazyProxy.class),
                database,
                "--inorder.handlers.declare=false",
                "--spring.datasource.hikari.data-source-properties.sslmode=require"))
        .rootCause()
        .hasMessageContainingAll("The Inorder node cannot start", "SSL");
  }

  @Test
  @Tag("proof")
  @Tag("one-boot")
  void applicationSwitchesToASeparateNodeAndBack() throws Exception {
    var schemas = "--inorder.schemas.outbox=sent";
    Parcels.append(start(database, schemas), "A", "sent");
    closeContexts();
    var file =
        Files.writeString(
            folder.resolve("inorder.yaml"),
            """
            name: application
            database: %s?user=%s
            schemas: { outbox: sent }
            ports: 0
            upstreams: { application: { from: beginning } }
            """
                .formatted(database.url(), database.name()));
    var jar = Path.of(System.getProperty("inorder.home"), "node/target/node.jar");
    try (var node = Jvm.start(folder.resolve("node.log"), jar, List.of(file.toString()))) {
      var beside = start(database, schemas, "--release=2", "--inorder.embedded.enabled=false");
      Parcels.append(beside, "A", "scanned");
      eventually(() -> assertThat(database.handled()).as(node.log()).hasSize(2));
      beside.close();
    }

    Parcels.append(start(database, "--inorder.outbox.schema=sent"), "A", "delivered");

    eventually(() ->
        assertThat(database.handled())
            .containsExactly("A parcel.sent", "A parcel.scanned", "A parcel.delivered"));
  }

  private static void weigh(ConfigurableApplicationContext context, String flow, int schema) {
    var event = NewEvent.of(flow, "parcel.weighed", "{}").withSchema(schema);
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(status -> context.getBean(InorderOutbox.class).append(event));
  }
}
