package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.nodeapi.StartedNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.postgresql.PGConnection;

/**
 * Checks that the node is on the database that the application appends to. A routing data source
 * chooses a database for each transaction, so appends note theirs. A thread compares them, and the
 * router's targets that have an outbox, with the node's, so that no append waits for the node.
 */
final class SameDatabaseCheck implements AutoCloseable {
  private static final Log LOG = LogFactory.getLog(EmbeddedNode.class);
  private static final String FAULT =
      "the node is connected to another database than the application's DataSource, so it does not see the events that the application appends";
  private static final int INTERVAL_SECONDS = 30;

  private final DataSource application;
  private final DatabaseFinder finder;
  private final StartedNode node;
  private final Semaphore requests = new Semaphore(0);
  private final Set<Object> notedConnections =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The address of each database that has had an append, by its fingerprint. */
  private final Map<String, String> appendedTo = new ConcurrentHashMap<>();

  /** Every fingerprint that the node's database has had. Only the thread uses it. */
  private final Set<String> ofNode = new HashSet<>();

  private volatile List<String> unread = List.of();
  private volatile boolean differs;
  private volatile boolean isClosed;

  /** Throws before the node creates its schemas in the wrong database. */
  static void require(DataSource application, PreparedNode node) throws SQLException {
    DatabaseFinder.Wanted own =
        () -> {
          try (var connection = node.connect()) {
            return DatabaseFinder.fingerprint(connection);
          }
        };
    if (!new DatabaseFinder(application).mayHave(own)) {
      throw new CannotStart(
          "The Inorder node cannot start: %s. Remove inorder.database or inorder.database-file, or let it name the same database"
              .formatted(FAULT));
    }
  }

  /** Keeps checking, because either side's address may come to lead elsewhere. */
  SameDatabaseCheck(DataSource application, StartedNode node) {
    this.application = application;
    this.finder = new DatabaseFinder(application);
    this.node = node;
    var thread = new Thread(this::watch, "inorder-same-database");
    thread.setDaemon(true);
    thread.start();
  }

  /** Returns the last result and requests the next, so that health never waits for a busy pool. */
  Optional<String> fault() {
    requests.release();
    return differs ? Optional.of(FAULT) : Optional.empty();
  }

  /**
   * Notes the database of a connection's first append. It refuses none, because another node may
   * serve it.
   */
  void appended(Connection connection) throws SQLException {
    Object physical =
        connection.isWrapperFor(PGConnection.class)
            ? connection.unwrap(PGConnection.class)
            : connection;
    if (!notedConnections.contains(physical)) {
      var address = DatabaseFinder.address(connection);
      if (appendedTo.put(DatabaseFinder.fingerprint(connection), address) == null) {
        requests.release();
      }
      notedConnections.add(physical);
    }
  }

  /** The addresses of the databases that have an outbox, and that the node does not read. */
  List<String> unread() {
    return unread;
  }

  @Override
  public void close() {
    isClosed = true;
    requests.release();
  }

  private void watch() {
    var search = new OutboxSearch(application);
    if (!RouterTargets.of(application).isEmpty()) {
      requests.release();
    }
    while (awaitTurn()) {
      try {
        // These come first, because a later one may be of a newer server than the node has seen.
        var others = new HashMap<>(search.run());
        others.putAll(appendedTo);
        var own = node.fingerprint();
        ofNode.add(own);
        others.keySet().removeAll(ofNode);
        reportUnread(others.values().stream().distinct().sorted().toList());
        compareDataSource(own);
      } catch (SQLException | RuntimeException e) {
        // The node and the application each report their own outage.
        LOG.debug("Cannot compare the node's database with the application's", e);
      }
      node.setUnreadDatabases(Math.max(unread.size(), differs ? 1 : 0));
    }
  }

  private void reportUnread(List<String> addresses) {
    if (!unread.containsAll(addresses)) {
      LOG.error(
          "The application can append to the outbox in %s, which its embedded Inorder node does not read. Such events wait unless a node runs there"
              .formatted(String.join(", ", addresses)));
    }
    unread = addresses;
  }

  private void compareDataSource(String own) throws SQLException {
    // The second fingerprint shows that the server has not restarted in between.
    boolean found =
        !DatabaseFinder.hasOneConnection(application)
            && !finder.mayHave(() -> own)
            && own.equals(node.fingerprint());
    if (found && !differs) {
      LOG.error("Inorder: " + FAULT);
    }
    differs = found;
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
