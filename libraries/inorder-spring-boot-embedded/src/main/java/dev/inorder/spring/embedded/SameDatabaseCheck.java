package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.nodeapi.StartedNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Checks that the node is on the database that the application appends to. A routing data source
 * chooses its database for each transaction, so the connections of appends are checked too.
 */
final class SameDatabaseCheck implements AutoCloseable {
  private static final Log LOG = LogFactory.getLog(EmbeddedNode.class);
  private static final String FAULT =
      "the node is connected to another database than the application's DataSource, so it does not see the events that the application appends";
  private static final int INTERVAL_SECONDS = 30;

  /** A database that the watcher checks is never due, so that its appends do not wait. */
  private static final long DUE_NANOS = TimeUnit.SECONDS.toNanos(2 * INTERVAL_SECONDS);

  private final StartedNode node;
  private final Map<String, Target> targets = new ConcurrentHashMap<>();
  private final Semaphore requests = new Semaphore(0);
  private volatile boolean differs;
  private volatile boolean isClosed;

  /** One of the application's databases. */
  private static final class Target {
    final String address;
    final AtomicLong checkedAt = new AtomicLong(System.nanoTime() - DUE_NANOS);

    /** It is null before the first result. */
    volatile @Nullable Boolean isRead;

    Target(String url) {
      address = url.replaceFirst("(?s)[?].*", "");
    }
  }

  /** Throws before the node creates its schemas in the wrong database. */
  static void require(DataSource application, PreparedNode node) throws SQLException {
    if (!mayReach(application, DatabaseProbe.of(node))) {
      throw new CannotStart(
          "The Inorder node cannot start: %s. Remove inorder.database or inorder.database-file, or let it name the same database"
              .formatted(FAULT));
    }
  }

  private static boolean mayReach(DataSource source, DatabaseProbe node) throws SQLException {
    try (var connection = source.getConnection()) {
      return node.seesIdle(connection);
    } catch (CannotStart e) {
      throw e;
    } catch (RuntimeException e) {
      // A routing data source without a default gives no connection outside a request.
      var routes = routes(source);
      return routes.isEmpty() || routes.stream().anyMatch(route -> mayReachLater(route, node));
    }
  }

  private static boolean mayReachLater(DataSource route, DatabaseProbe node) {
    try {
      return mayReach(route, node);
    } catch (SQLException e) {
      return true;
    }
  }

  private static Collection<DataSource> routes(@Nullable DataSource source) {
    if (source instanceof DelegatingDataSource proxy) {
      return routes(proxy.getTargetDataSource());
    }
    return source instanceof AbstractRoutingDataSource router
        ? router.getResolvedDataSources().values()
        : List.of();
  }

  /** Keeps checking, because either side's address may come to lead elsewhere. */
  SameDatabaseCheck(DataSource application, StartedNode node) {
    this.node = node;
    var thread = new Thread(() -> watch(application), "inorder-same-database");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the last result and requests the next, so that health never waits for a busy pool. */
  Optional<String> fault() {
    requests.release();
    return differs ? Optional.of(FAULT) : Optional.empty();
  }

  /**
   * Checks the database of an append, if that is due. It refuses nothing, because another node may
   * serve that database.
   */
  void appended(Connection connection) throws SQLException {
    var target = target(connection);
    long now = System.nanoTime();
    long last = target.checkedAt.get();
    if (now - last < DUE_NANOS || !target.checkedAt.compareAndSet(last, now)) {
      return;
    }
    // A database counts as unread unless a probe has shown otherwise.
    boolean isRead = Boolean.TRUE.equals(target.isRead);
    try {
      DatabaseProbe probe = node::isLocked;
      isRead = probe.sees(connection);
    } catch (RuntimeException e) {
      LOG.debug("Cannot compare the node's database with that of an append", e);
    } finally {
      report(target, isRead);
    }
  }

  /** The addresses of the databases that the node does not read. */
  List<String> unread() {
    return targets.values().stream()
        .filter(target -> Boolean.FALSE.equals(target.isRead))
        .map(target -> target.address)
        .sorted()
        .toList();
  }

  /** The URL's parameters count, because a socket factory finds its server by them. */
  private Target target(Connection connection) throws SQLException {
    var url = String.valueOf(connection.getMetaData().getURL());
    return targets.computeIfAbsent(
        url.contains("password=") ? url.replaceAll("password=[^&]*", "") : url, Target::new);
  }

  private synchronized void report(Target target, boolean isRead) {
    if (!isRead && !Boolean.FALSE.equals(target.isRead)) {
      LOG.error(
          "The embedded Inorder node does not see the application's database %s. Events that are appended there wait until a node runs on it"
              .formatted(target.address));
    }
    target.isRead = isRead;
    node.setUnreadDatabases(unread().size());
  }

  @Override
  public void close() {
    isClosed = true;
    requests.release();
  }

  private void watch(DataSource application) {
    DatabaseProbe probe = node::isLocked;
    while (awaitTurn()) {
      try {
        if (application.isWrapperFor(SingleConnectionDataSource.class)) {
          // The check would roll back the application's open transaction.
          return;
        }
        try (var connection = application.getConnection()) {
          var target = target(connection);
          target.checkedAt.set(System.nanoTime());
          differs = !probe.seesIdle(connection);
          report(target, !differs);
        }
      } catch (SQLException | RuntimeException e) {
        // The node and the application each report their own outage.
        LOG.debug("Cannot compare the node's database with the application's", e);
      }
    }
  }

  private boolean awaitTurn() {
    try {
      if (requests.tryAcquire(INTERVAL_SECONDS, TimeUnit.SECONDS)) {
        requests.drainPermits();
      }
      return !isClosed;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
