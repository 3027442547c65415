package dev.inorder.spring.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.inorder.nodeapi.NodeHost;
import dev.inorder.spring.embedded.ConnectionRecipe.ByDataSource;
import dev.inorder.spring.embedded.ConnectionRecipe.ByDriver;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URLDecoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Opens the node's connections as the application's pool opens its own. It borrows none from that
 * pool, because the node holds connections for long and aborts them after a failover.
 */
record ApplicationLogin(DataSource source, @Nullable ClassLoader loader) implements NodeHost.Login {
  private static final String POSTGRES = "jdbc:postgresql:";

  /** The driver would let these parameters of a URL override the node's values. */
  private static final String SET_BY_NODE =
      "(?<=[?&])(reWriteBatchedInserts|socketTimeout|targetServerType|preferQueryMode|currentSchema)=[^&]*&?";

  /** Returns the database's URL without parameters. */
  String address() throws SQLException {
    if (recipe() instanceof ByDriver recipe && recipe.url().startsWith(POSTGRES)) {
      return withoutQuery(recipe.url());
    }
    try (var connection = source.getConnection()) {
      ApplicationDatabase.requirePostgres(connection);
      if (!connection.getAutoCommit()) {
        // Hikari would roll back, and so undo the schema that it has set on a new connection.
        connection.commit();
      }
      return withoutQuery(unwrap(connection).getMetaData().getURL());
    }
  }

  @Override
  public Properties parameters() throws SQLException {
    var parameters = new Properties();
    if (recipe() instanceof ByDriver recipe) {
      parameters.putAll(recipe.parameters());
      for (var pair : query(recipe.url()).split("^[?]|&", -1)) {
        var parts = pair.split("=", 2);
        if (parts.length == 2) {
          parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
        }
      }
      parameters.remove("currentSchema");
    }
    return parameters;
  }

  @Override
  public Connection open(String hostUrl, Properties parameters) throws SQLException {
    var opened =
        asApplication(() -> {
          var recipe = ConnectionRecipe.of(source);
          return recipe instanceof ByDriver known
              ? requireNonNull(known.driver().connect(url(known.url(), hostUrl), parameters))
              : ((ByDataSource) recipe).open().call();
        });
    try {
      var plain = unwrap(opened);
      if (plain.getQueryExecutor().isReWriteBatchedInsertsEnabled()) {
        throw new SQLException(
            "The node cannot switch off reWriteBatchedInserts in the application's own DataSource class. Switch it off there, or set inorder.database",
            "0A000");
      }
      plain.setAutoCommit(true);
      plain.setNetworkTimeout(
          Runnable::run, 1_000 * Integer.parseInt(parameters.getProperty("socketTimeout")));
      return opened.getClass() == plain.getClass() ? plain : bypassing(opened, plain);
    } catch (SQLException | RuntimeException e) {
      JdbcUtils.closeConnection(opened);
      throw e;
    }
  }

  /** Of several hosts, the node chooses one itself. */
  private static String url(String configured, String hostUrl) {
    var address = withoutQuery(configured);
    return (address.startsWith(POSTGRES) && address.contains(",") ? hostUrl : address)
        + query(configured).replaceAll(SET_BY_NODE, "").replaceFirst("[?&]$", "");
  }

  /**
   * Uses a wrapping driver only to log in and to close. It would otherwise trace every poll, or
   * replace the connection in a transaction that it does not know of.
   */
  private static Connection bypassing(Connection wrapper, Connection plain) {
    return (Connection)
        Proxy.newProxyInstance(
            BaseConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              try {
                return method.invoke(method.getName().equals("close") ? wrapper : plain, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
  }

  private static BaseConnection unwrap(Connection connection) throws SQLException {
    return connection.unwrap(BaseConnection.class);
  }

  private ConnectionRecipe recipe() throws SQLException {
    return asApplication(() -> ConnectionRecipe.of(source));
  }

  /** Plugins and cloud SDKs find their parts through the thread's class loader. */
  private <T> T asApplication(Callable<T> work) throws SQLException {
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return work.call();
    } catch (SQLException e) {
      throw e;
    } catch (Exception e) {
      throw new SQLException("The application's login failed: " + e, e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  static String withoutQuery(String url) {
    return url.replaceFirst("(?s)[?].*", "");
  }

  private static String query(String url) {
    return url.substring(withoutQuery(url).length());
  }
}
