package dev.inorder.libraries.embedded;

import static dev.inorder.libraries.embedded.Database.eventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;
import org.postgresql.ssl.WrappedFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.util.ClassUtils;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class LoginIT extends Applications {
  private static final String PROVIDER_CLASS = "com.zaxxer.hikari.HikariCredentialsProvider";
  private static final AtomicReference<String> PASSWORD = new AtomicReference<>("");

  /** The ways in which applications log in with a password that changes. */
  enum Way {
    HIKARI,
    SUBCLASS,
    PROVIDER,
    OWN_DATA_SOURCE,
    CLOUD_PLUGINS,
    WRAPPING_DRIVER
  }

  public static class TokenPlugin implements AuthenticationPlugin {
    public TokenPlugin() {}

    @Override
    public char[] getPassword(AuthenticationRequestType type) {
      return String.valueOf(PASSWORD.get()).toCharArray();
    }
  }

  /** Like a cloud's factory, it knows the server by itself. */
  public static class Tunnel extends WrappedFactory {
    public Tunnel() {}

    @Override
    public Socket createSocket() throws IOException {
      return new Socket(InetAddress.getLoopbackAddress(), PostgresServer.shared().port());
    }
  }

  public static class WrappingDriver extends org.postgresql.Driver {
    public WrappingDriver() {}

    @Override
    public boolean acceptsURL(String url) {
      return url.startsWith("jdbc:wrapper:");
    }

    @Override
    public Connection connect(String url, @Nullable Properties given) throws SQLException {
      var all = new Properties();
      all.putAll(requireNonNull(given));
      all.put("password", PASSWORD.get());
      var plain = DriverManager.getConnection(url.replace("wrapper:", ""), all);
      return new TransactionAwareDataSourceProxy(
              new SingleConnectionDataSource(plain, false) {
                @Override
                public boolean shouldClose(Connection connection) {
                  return true;
                }
              })
          .getConnection();
    }
  }

  /** Spring Boot 3's Hikari has no credentials provider. */
  static Stream<Way> ways() {
    return Stream.of(Way.values())
        .filter(way -> way != Way.PROVIDER || ClassUtils.isPresent(PROVIDER_CLASS, null));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void nodeReconnectsAfterThePasswordIsRotated(Way way) throws Exception {
    rotate("first");
    var pool = pool(way);
    var context = start(with(pool), database);
    Parcels.append(context, "A", "sent");
    eventually(
        () -> assertThat(new JdbcTemplate(pool).queryForList("SELECT FROM handled")).hasSize(1));

    rotate("second");
    if (way == Way.HIKARI) {
      pool.setPassword("second");
    }
    pool.getHikariPoolMXBean().softEvictConnections();

    eventually(() ->
        assertThatCode(() -> Parcels.append(context, "A", "delivered")).doesNotThrowAnyException());
    eventually(
        () -> assertThat(new JdbcTemplate(pool).queryForList("SELECT FROM handled")).hasSize(2));
    eventually(() -> assertThat(health(context)).startsWith("UP"));
  }

  private HikariDataSource pool(Way way) {
    var pool =
        way != Way.SUBCLASS
            ? new HikariDataSource()
            : new HikariDataSource() {
              @Override
              public Credentials getCredentials() {
                return Credentials.of(database.name(), PASSWORD.get());
              }
            };
    pool.setUsername(database.name());
    pool.setMaximumPoolSize(2);
    pool.setAutoCommit(false);
    // The node's statements work with neither of these parameters.
    pool.setJdbcUrl(database.url() + "?reWriteBatchedInserts=true&preferQueryMode=simple");
    switch (way) {
      case HIKARI, SUBCLASS -> pool.setPassword("first");
      case PROVIDER ->
          new BeanWrapperImpl(pool)
              .setPropertyValue(
                  "credentialsProvider",
                  Proxy.newProxyInstance(
                      getClass().getClassLoader(),
                      new Class<?>[] {ClassUtils.resolveClassName(PROVIDER_CLASS, null)},
                      (proxy, method, arguments) ->
                          Credentials.of(database.name(), PASSWORD.get())));
      case OWN_DATA_SOURCE ->
          pool.setDataSource(
              new DriverManagerDataSource(database.url()) {
                @Override
                public Connection getConnection(String user, String password) throws SQLException {
                  return super.getConnection(user, String.valueOf(PASSWORD.get()));
                }
              });
      case CLOUD_PLUGINS -> {
        pool.setJdbcUrl(
            "jdbc:postgresql:///%s?socketFactory=%s&enableIamAuth=true"
                .formatted(database.name(), Tunnel.class.getName()));
        pool.addDataSourceProperty("authenticationPluginClassName", TokenPlugin.class.getName());
      }
      case WRAPPING_DRIVER -> {
        pool.setDriverClassName(WrappingDriver.class.getName());
        pool.setJdbcUrl(pool.getJdbcUrl().replace("jdbc:", "jdbc:wrapper:"));
      }
    }
    return pool;
  }

  private void rotate(String password) {
    PASSWORD.set(password);
    PostgresServer.shared().rotatePassword(database.name(), password);
  }
}
