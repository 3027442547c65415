package dev.inorder.storage.postgres;

import dev.inorder.kit.database.DatabaseUnusable;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;

/** How a new connection logs in. Both methods run for each one, so a password may change. */
public interface Login {
  /** Uses the URL as it is, with the bundled driver. */
  Login BY_URL = PostgresUrl::properties;

  /** Returns the driver's current parameters for a URL, which the caller may change. */
  Properties parameters(PostgresUrl url) throws SQLException;

  /** Opens a connection to one of the URL's hosts. It belongs to no pool. */
  default Connection open(String hostUrl, Properties parameters) throws SQLException {
    return DriverManager.getConnection(hostUrl, parameters);
  }

  /**
   * Opens one connection outside any pool, and waits briefly for a server that is starting.
   *
   * @throws DatabaseUnusable with the cause and its remedy
   */
  default Connection connect(String url) {
    try {
      return new Connector(new PostgresUrl(url), this).connectWithin(Connector.START_TIMEOUT);
    } catch (SQLException e) {
      throw new DatabaseUnusable(Diagnosis.of(e), e);
    }
  }

  /**
   * Returns a login that takes the user and the passwords from a URL that changes. It applies only
   * to the address and the user that this URL has now.
   */
  default Login following(Supplier<String> changing) {
    var first = new PostgresUrl(changing.get());
    return url -> {
      var parameters = parameters(url);
      if (url.hostUrls().equals(first.hostUrls())
          && url.parameter("user").equals(first.parameter("user"))) {
        var current = new PostgresUrl(changing.get());
        for (var name : List.of("user", "password", "sslpassword")) {
          parameters.compute(name, (key, old) -> current.parameter(name).orElse(null));
        }
      }
      return parameters;
    };
  }
}
