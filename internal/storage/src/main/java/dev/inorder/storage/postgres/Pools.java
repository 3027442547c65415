package dev.inorder.storage.postgres;

import dev.inorder.kit.service.Mutex;
import dev.inorder.kit.service.Settings;
import dev.inorder.storage.postgres.Identity.Stamp;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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
  public static final Pools UNSHARED = new Pools(DEFAULT_CONNECTIONS, Optional.empty());

  private final int connections;
  private final Mutex lock = new Mutex();
  private final Optional<Map<String, Pool>> byUrl;

  private Pools(int connections, Optional<Map<String, Pool>> byUrl) {
    this.connections = connections;
    this.byUrl = byUrl;
  }

  /** Pools of at most this many connections each, including the monitor's. */
  public static Pools of(int connections) {
    return new Pools(connections, Optional.of(new HashMap<>()));
  }

  /** Pools of the size that a variable gives. */
  public static Pools fromSetting(Settings settings, String variable) {
    return of(settings.integer(variable, DEFAULT_CONNECTIONS, MIN_CONNECTIONS, MAX_CONNECTIONS));
  }

  Pool.Share join(String url, Stamp found) {
    try (var held = lock.hold()) {
      var pools = byUrl.orElseGet(HashMap::new);
      var key = PostgresUrl.withoutSchema(url);
      return Optional.ofNullable(pools.get(key))
          .flatMap(Pool::join)
          .orElseGet(() -> {
            var pool = new Pool(new Connector(new PostgresUrl(url)), connections, found);
            pools.put(key, pool);
            return pool.join().orElseThrow();
          });
    }
  }
}
