package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.spring.embedded.EmbeddedNode;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionTemplate;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SameDatabaseIT extends Applications {
  /** Chooses a database for each thread. */
  static class Tenants extends AbstractRoutingDataSource {
    private static final ThreadLocal<Database> CURRENT = new ThreadLocal<>();

    Tenants(Database... all) {
      setTargetDataSources(Stream.of(all).collect(toMap(each -> each, Database::source)));
    }

    @Override
    protected @Nullable Object determineCurrentLookupKey() {
      return CURRENT.get();
    }

    static void append(ApplicationContext context, Database tenant) {
      CURRENT.set(tenant);
      try {
        Parcels.append(context, "A", "sent");
      } finally {
        CURRENT.remove();
      }
    }
  }

  @Test
  void nodeOnNoneOfTheRoutedDatabasesIsRefused() {
    var dropped = Database.create();
    PostgresServer.shared().query("DROP DATABASE " + dropped.name());

    assertThatThrownBy(() -> startRouted(router(dropped.source(), Database.create().source())))
        .rootCause()
        .hasMessageContaining("another database than the application's");
    assertThat(database.rows("SELECT nspname FROM pg_namespace")).doesNotContain("outbox");
  }

  @Test
  void appendToATargetThatTheRouterDoesNotListCommitsAndIsReported() throws Exception {
    var other = Database.create();
    start(other).close();
    var context =
        startRouted(
            new Tenants(other, database) {
              @Override
              public Map<Object, DataSource> getResolvedDataSources() {
                return Map.of();
              }
            });

    Tenants.append(context, database);

    Tenants.append(context, other);

    assertOnlyUnread(context, other.url());
    start(other);
    eventually(() -> assertThat(other.handled()).containsExactly("A parcel.sent"));
  }

  @Test
  void outboxInAnotherTargetIsReportedWithoutAnAppendOrAnOpenPool() {
    var other = Database.create();
    start(other).close();
    other.rows("SELECT outbox.append('A', 'parcel.sent')");
    try (var pool = new HikariDataSource()) {
      pool.setDataSourceClassName(PGSimpleDataSource.class.getName());
      pool.addDataSourceProperty("url", other.url() + "?password=secret");
      pool.setUsername(other.name());
      var inner = router(pool, database.source());

      var context =
          startRouted(new LazyConnectionDataSourceProxy(router(Database.create().source(), inner)));

      assertOnlyUnread(context, other.url());
      assertThat(pool.isRunning()).isFalse();
    }
  }

  @Test
  @Tag("one-boot")
  void standbyIsNotReportedButAnAddedTargetWithItsOwnLoginIs() {
    var other = Database.create();
    start(other).close();
    try (var primary = PostgresServer.with()) {
      primary.query("CREATE FUNCTION append_validated() RETURNS int LANGUAGE sql AS 'SELECT 1'");
      try (var standby = primary.synchronousStandby()) {
        var replica = new DriverManagerDataSource(standby.url());
        var tenants = router(database.source(), replica);
        var context = startRouted(tenants);
        var added = new UserCredentialsDataSourceAdapter();
        added.setTargetDataSource(new DriverManagerDataSource(other.url(), "nobody", ""));
        added.setUsername(other.name());

        tenants.setTargetDataSources(Map.of("replica", replica, "added", added));
        tenants.afterPropertiesSet();

        assertOnlyUnread(context, other.url());
      }
    }
  }

  @Test
  @Tag("one-boot")
  void checkKeepsANewConnectionsSchemaAndATargetsOpenTransaction() throws SQLException {
    var other = Database.create();
    try (var pool = new HikariDataSource();
        var single = new SingleConnectionDataSource(database.url(), database.name(), "", true)) {
      pool.setDataSource(other.source());
      pool.setMaximumPoolSize(1);
      pool.setAutoCommit(false);
      pool.setSchema("shop");
      single.setAutoCommit(false);
      new JdbcTemplate(single).update("INSERT INTO handled (flow_id, note) VALUES ('A', 'open')");

      startRouted(router(pool, single));

      assertThat(new JdbcTemplate(pool).queryForObject("SHOW search_path", String.class))
          .isEqualTo("shop");
      assertThat(database.handled()).isEmpty();
      single.getConnection().commit();
      assertThat(database.handled()).containsExactly("A open");
      closeContexts();
    }
  }

  @Test
  @Tag("one-boot")
  void healthGoesDownWhenTheRouterDropsTheNodesDatabase() {
    var tenants = new Tenants(database);
    var context = startRouted(tenants);

    tenants.setTargetDataSources(Map.of("other", Database.create().source()));
    tenants.afterPropertiesSet();

    eventually(() -> assertThat(health(context)).contains("DOWN", "another database"));
  }

  @Test
  @Tag("one-boot")
  void startKeepsTheSchemaOfANewConnectionWithoutAutocommit() {
    for (var login :
        List.of(
            "--inorder.name=application",
            "--inorder.database=" + database.url() + "?user=" + database.name())) {
      try (var pool = new HikariDataSource()) {
        pool.setDataSource(new DriverManagerDataSource(database.url(), database.name(), "") {});
        pool.setMaximumPoolSize(1);
        pool.setAutoCommit(false);
        pool.setSchema("shop");

        start(
            with(pool),
            database,
            login,
            "--spring.sql.init.mode=never",
            "--inorder.handlers.enabled=false",
            "--inorder.handlers.declare=false");

        assertThat(new JdbcTemplate(pool).queryForObject("SHOW search_path", String.class))
            .isEqualTo("shop");
        closeContexts();
      }
    }
  }

  @Test
  @Tag("one-boot")
  @ExtendWith(OutputCaptureExtension.class)
  void targetThatHasNeverAnsweredIsReportedByItsKey(CapturedOutput log) {
    var tenants = router(database.source());
    tenants.setTargetDataSources(
        Map.of("north", new DriverManagerDataSource("postgres://north:secret@127.0.0.1/north")));

    var context = startRouted(tenants);

    assertOnlyUnread(context, "the router's target north (unchecked)");
    assertThat(log.getAll()).contains("target north leads to").doesNotContain("secret");
  }

  @Test
  void routerWithItsOwnListOfTargetsIsReportedWithoutAnAppend() {
    assertOnlyUnread(startRouted(new OwnList()), "the router SameDatabaseIT.OwnList (unchecked)");
  }

  class OwnList extends Tenants {
    @Override
    protected DataSource determineTargetDataSource() {
      return database.source();
    }
  }

  private static Tenants router(DataSource byDefault, DataSource... others) {
    var router = new Tenants();
    router.setDefaultTargetDataSource(byDefault);
    router.setTargetDataSources(Stream.of(others).collect(toMap(each -> each, each -> each)));
    router.afterPropertiesSet();
    return router;
  }

  private static void assertOnlyUnread(ApplicationContext context, String name) {
    var gauge = context.getBean(MeterRegistry.class).get("inorder.databases.unread").gauge();
    eventually(() ->
        assertThat(health(context)).startsWith("UP").contains("unread databases=" + name + "}"));
    eventually(() -> assertThat(gauge.value()).isOne());
  }

  @Test
  @Tag("one-boot")
  void nodeUsesTheRoutersDefaultUnlessItIsGivenAnotherTarget() {
    var other = Database.create();
    var tenants = new Tenants(database);
    tenants.setDefaultTargetDataSource(other.source());

    Parcels.append(start(with(tenants), database), "B", "sent");
    Tenants.append(startRouted(tenants), database);

    eventually(() -> assertThat(other.handled()).containsExactly("B parcel.sent"));
    eventually(() ->
        assertThat(database.rows("SELECT flow_id FROM inbox_application.effect"))
            .containsExactly("A"));
  }

  @Test
  @Tag("one-boot")
  void poolThatARouterChoosesWithoutAKeyComesBeforeItsDefault() {
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(database.url());
      pool.setUsername(database.name());
      var tenants =
          new Tenants() {
            @Override
            protected DataSource determineTargetDataSource() {
              return pool;
            }
          };
      tenants.setDefaultTargetDataSource(Database.create().source());

      start(with(tenants), database);
      Parcels.append(startRouted(tenants), "A", "sent");

      eventually(() -> assertThat(database.handled()).containsExactly("A parcel.sent"));
      closeContexts();
    }
  }

  private ApplicationContext startRouted(DataSource tenants) {
    return start(
        with(tenants),
        database,
        "--spring.sql.init.mode=never",
        "--inorder.handlers.enabled=false",
        "--inorder.handlers.declare=false",
        "--inorder.database=" + database.url() + "?user=" + database.name());
  }

  @Test
  void anotherDatabaseIsRefusedBeforeAnythingIsCreatedInIt() {
    var other = Database.create();

    assertThatThrownBy(
            () -> start(database, "--inorder.database=" + other.url() + "?user=" + other.name()))
        .rootCause()
        .hasMessageContaining("another database than the application's");

    assertThat(other.rows("SELECT nspname FROM pg_namespace")).doesNotContain("outbox");
    Parcels.append(
        start(
            database,
            "--inorder.database="
                + database.url().replace("127.0.0.1", "localhost")
                + "?user="
                + database.name()),
        "A",
        "sent");
    eventually(() -> assertThat(database.handled()).hasSize(1));
  }

  @Test
  @Tag("one-boot")
  void healthGoesDownWhenTheApplicationMovesToAnotherDatabase() {
    var source = new DriverManagerDataSource(database.url(), database.name(), "");
    var context =
        start(
            with(source),
            database,
            "--inorder.handlers.enabled=false",
            "--inorder.database=" + database.url() + "?user=" + database.name());

    source.setUrl(Database.create().url());
    eventually(() -> assertThat(health(context)).contains("DOWN", "another database"));

    var gauge = context.getBean(MeterRegistry.class).get("inorder.databases.unread").gauge();
    eventually(() -> assertThat(gauge.value()).isOne());
    source.setUrl(database.url());
    eventually(() -> assertThat(health(context)).startsWith("UP"));
    eventually(() -> assertThat(gauge.value()).isZero());
  }

  @Test
  @Tag("one-boot")
  void nodeLeavesTheApplicationsOnlyConnectionAlone() {
    var context =
        start(
            with(new SingleConnectionDataSource(database.url(), database.name(), "", true)),
            database,
            "--inorder.handlers.enabled=false");

    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(status -> {
          for (int i = 0; i < 20; i++) {
            Parcels.append(context, "A", "sent");
            assertThat(context.getBean(EmbeddedNode.class).fault()).isEmpty();
          }
        });

    eventually(
        () -> assertThat(database.rows("SELECT seq FROM inbox_application.effect")).hasSize(20));
  }
}
