package dev.inorder.storage.postgres;

import dev.inorder.kit.service.Settings;
import dev.inorder.storage.postgres.Identity.Stamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives the same pool to all schemas whose URLs are otherwise equal. A pool is closed with the last
 * of its schemas.
 */
public final class Pools {
  /** The monitor's, the spare, and two for requests. */
  public static final int MIN_CONNECTIONS = 4;

  public static final int MAX_CONNECTIONS = 200;

  /** More would only wait for the server's processors and disk. */
  private static final int DEFAULT_CONNECTIONS = 16;

  /** Each schema gets a pool of its own. */
  public static final Pools UNSHARED =
      new Pools(DEFAULT_CONNECTIONS, Optional.empty(), Login.BY_URL);

  private final int connections;
  private final Object lock = new Object();
  private final Optional<Map<String, Pool>> byUrl;

  private final Login login;

  private Pools(int connections, Optional<Map<String, Pool>> byUrl, Login login) {
    this.login = login;
    this.connections = connections;
    this.byUrl = byUrl;
  }

  /** Pools of at most this many connections each, including the monitor's. */
  public static Pools of(int connections) {
    return new Pools(connections, Optional.of(new HashMap<>()), Login.BY_URL);
  }

  /** New pools of this size, whose connections log in another way. */
  public Pools with(Login other) {
    return new Pools(connections, Optional.of(new HashMap<>()), other);
  }

  public Login login() {
    return login;
  }

  /** Pools of the size that a variable gives. */
  public static Pools fromSetting(Settings settings, String variable) {
    return of(settings.integer(variable, DEFAULT_CONNECTIONS, MIN_CONNECTIONS, MAX_CONNECTIONS));
  }

  /**
   * Runs the setup of a schema. It prefers a connection of the pool that another schema has opened,
   * because a new session must log in and fill its caches of the catalog.
   */
  <T> T forSetup(String url, Function<Connection, T> work) throws SQLException {
    Optional<Pool.Share> open;
    synchronized (lock) {
      open =
          byUrl
              .map(pools -> pools.get(PostgresUrl.withoutSchema(url)))
              .filter(Pool::isIdle)
              .flatMap(Pool::join);
    }
    if (open.isPresent()) {
      try (var share = open.get()) {
        return share.use(work);
      }
    }
    try (var connection = login.connect(url)) {
      return work.apply(connection);
    }
  }

  /**
   * Fails the running and all later transactions of the open schemas, so that no thread goes on
   * waiting for the server. It does nothing for {@link #UNSHARED}.
   */
  public void disconnect() {
    synchronized (lock) {
      byUrl.ifPresent(pools -> pools.values().forEach(Pool::disconnect));
    }
  }

  Pool.Share join(String url, Stamp found) {
    synchronized (lock) {
      var pools = byUrl.orElseGet(HashMap::new);
      var key = PostgresUrl.withoutSchema(url);
      return Optional.ofNullable(pools.get(key))
          .flatMap(Pool::join)
          .orElseGet(() -> {
            var pool = new Pool(new Connector(new PostgresUrl(url), login), connections, found);
            pools.put(key, pool);
            return pool.join().orElseThrow();
          });
    }
  }
}
