package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.spring.embedded.EmbeddedNode;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class RestoreIT extends Applications {
  static class Jdbc {
    @Bean
    JdbcTransactionManager transactionManager(DataSource dataSource) {
      return new JdbcTransactionManager(dataSource);
    }
  }

  static class Jpa {
    @Bean
    JpaTransactionManager transactionManager(DataSource dataSource) {
      var factory = new LocalContainerEntityManagerFactoryBean();
      factory.setDataSource(dataSource);
      factory.setPackagesToScan("no.entities");
      factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      factory.afterPropertiesSet();
      return new JpaTransactionManager(requireNonNull(factory.getObject()));
    }
  }

  /** The restore takes back the rows and the progress of seqs 4 to 6, which the depot still has. */
  @ParameterizedTest
  @ValueSource(classes = {Jdbc.class, Jpa.class})
  void runningHandlersHandleAgainExactlyWhatARestoreHasTakenBack(Class<?> manager) {
    var depot =
        start(
            Database.create(),
            PORTS,
            "--inorder.name=depot",
            "--inorder.tokens.feed.application=" + TOKEN);
    start(
        new SpringApplicationBuilder(manager, Parcels.class),
        database,
        "--inorder.upstreams.depot.url=" + depot.getBean(EmbeddedNode.class).producerUrl(),
        "--inorder.upstreams.depot.from=beginning",
        "--inorder.upstreams.depot.token=" + TOKEN);
    var server = PostgresServer.shared();
    var name = database.name();
    var uri = "--dbname=" + database.url().replace("jdbc:", "") + "%s?user=inorder";

    appendUpTo(3, depot);
    server.client("pg_dump", uri.formatted(""), "--format=custom", "--file=" + name);
    server.query("CREATE DATABASE %s_backup OWNER %<s".formatted(name));
    server.client("pg_restore", uri.formatted("_backup"), name);
    appendUpTo(6, depot);
    server.query("DROP DATABASE %s WITH (FORCE)".formatted(name));
    server.query("ALTER DATABASE %s_backup RENAME TO %<s".formatted(name));
    appendUpTo(9, depot);
  }

  private void appendUpTo(int last, ApplicationContext depot) {
    Parcels.append(depot, "A", "sent", "sent", "sent");
    var seqs = IntStream.rangeClosed(1, last).mapToObj(String::valueOf).toList();
    eventually(
        () -> assertThat(database.rows("SELECT seq FROM handled ORDER BY n")).isEqualTo(seqs));
  }
}
