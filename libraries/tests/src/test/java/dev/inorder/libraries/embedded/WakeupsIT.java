package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.Notifications;
import dev.inorder.client.Transactions;
import dev.inorder.client.Worker;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class WakeupsIT {
  private static final String LISTENERS =
      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND query = 'LISTEN inorder_inbox'";

  private final Database database = Database.create();
  private final List<String> heard = new ArrayList<>();
  @TempDir private Path flows;

  @BeforeEach
  void writeFlowType() throws IOException {
    Files.writeString(flows.resolve("parcel.yaml"), Database.FLOW_TYPE);
  }

  @Test
  void embeddedNodeNotifiesOnlyOtherReplicasAndWorkersElsewhere() throws SQLException {
    try (var context =
            start(
                "--inorder.embedded.enabled=true",
                "--inorder.subscriptions.elsewhere.from=beginning");
        var listener = listen()) {
      eventually(() -> {
        Parcels.append(context, "A", "sent");
        assertThat(heard(listener))
            .contains("inorder_inbox elsewhere")
            .filteredOn(each -> each.startsWith("inorder_outbox "))
            .hasSizeGreaterThan(1);
        assertThat(database.handled()).isNotEmpty();
      });
      assertThat(heard).doesNotContain("inorder_inbox tracking");
    }
  }

  @Test
  void applicationBesideANodeNotifiesAndListensUntilItStops() throws SQLException {
    try (var node = start("--inorder.embedded.enabled=true", "--inorder.handlers.enabled=false");
        var beside = start("--inorder.embedded.enabled=false", "--inorder.notifications=true");
        var listener = listen()) {
      Parcels.append(beside, "A", "sent");

      eventually(
          () -> assertThat(heard(listener)).contains("inorder_outbox ", "inorder_inbox tracking"));
      eventually(() -> assertThat(database.handled()).hasSize(1));
      eventually(() -> assertThat(database.rows(LISTENERS)).hasSize(1));
      beside.stop();
      eventually(() -> assertThat(database.rows(LISTENERS)).isEmpty());
      assertThat(node.getBean(EmbeddedNode.class).fault()).isEmpty();
    }
  }

  /** A worker whose waits double up to an hour would need most of a day for so many polls. */
  @Test
  @Tag("one-boot")
  void notificationsWakeAWorkerAlsoAfterTheConnectionWasEnded() {
    var polls = new AtomicInteger();
    var connections = new DriverManagerDataSource(database.url(), database.name(), "");
    Transactions counting = work -> polls.incrementAndGet();
    try (var worker =
            Worker.builder(counting, "stock", (connection, event) -> {})
                .pollInterval(Duration.ofHours(1))
                .start();
        var notifications = Notifications.start(connections, List.of(worker))) {
      notifications.committed();
      eventually(() ->
          assertThat(database.rows(LISTENERS.replace("pid", "pg_terminate_backend(pid)")))
              .hasSize(1));

      eventually(() -> {
        database.jdbc().execute("NOTIFY inorder_inbox, 'stock'");
        assertThat(polls).hasValueGreaterThan(40);
      });
    }
  }

  private ConfigurableApplicationContext start(String... arguments) {
    return new SpringApplicationBuilder(Parcels.class)
        .properties("inorder.flows=file:" + flows)
        .run(
            Stream.concat(database.properties().stream(), Stream.of(arguments))
                .toArray(String[]::new));
  }

  private Connection listen() throws SQLException {
    var connection = DriverManager.getConnection(database.url(), database.name(), "");
    try (var statement = connection.createStatement()) {
      statement.execute("LISTEN inorder_inbox; LISTEN inorder_outbox");
    }
    return connection;
  }

  private List<String> heard(Connection listener) throws SQLException {
    for (var each : listener.unwrap(PGConnection.class).getNotifications()) {
      heard.add(each.getName() + " " + each.getParameter());
    }
    return heard;
  }
}
