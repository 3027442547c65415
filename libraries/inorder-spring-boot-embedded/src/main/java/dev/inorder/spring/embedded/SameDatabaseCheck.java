package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.nodeapi.StartedNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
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

  private final ApplicationDatabases databases;
  private final StartedNode node;
  private final Semaphore requests = new Semaphore(0);

  /** The node's fingerprint at the time when each connection was noted. */
  private final Map<Object, String> notedConnections =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** The address of each other database that has had an append, by its fingerprint. */
  private final Map<String, String> appendedTo = new ConcurrentHashMap<>();

  private volatile String ofNode = "";
  private volatile List<String> unread = List.of();
  private volatile boolean differs;
  private volatile boolean isClosed;

  /** Throws before the node creates its schemas in the wrong database. */
  static void require(DataSource application, PreparedNode node) throws SQLException {
    var databases = new ApplicationDatabases(application);
    if (!databases.hasTargets()) {
      // An application on H2 is told that first.
      try {
        FoundDatabase.throughPool(application);
      } catch (RuntimeException e) {
        LOG.debug("The application's DataSource gives no connection outside a request", e);
      }
    }
    String own;
    try (var connection = node.connect()) {
      own = FoundDatabase.of(connection).fingerprint();
    }
    if (!databases.search(own)) {
      throw new CannotStart(
          "The Inorder node cannot start: %s. Remove inorder.database or inorder.database-file, or let it name the same database"
              .formatted(FAULT));
    }
  }

  /** Keeps checking, because either side's address may come to lead elsewhere. */
  SameDatabaseCheck(DataSource application, StartedNode node) {
    this.databases = new ApplicationDatabases(application);
    this.node = node;
    Thread.ofPlatform().name("inorder-same-database").daemon().start(this::watch);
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
    var own = ofNode;
    if (!own.equals(notedConnections.get(physical))) {
      var found = FoundDatabase.of(connection);
      if (!own.equals(found.fingerprint())
          && appendedTo.put(found.fingerprint(), found.address()) == null) {
        requests.release();
      }
      notedConnections.put(physical, own);
    }
  }

  /** The databases that have or may have an outbox, and that the node does not read. */
  List<String> unread() {
    return unread;
  }

  @Override
  public void close() {
    isClosed = true;
    databases.close();
    requests.release();
  }

  private void watch() {
    if (databases.hasTargets()) {
      requests.release();
    }
    while (awaitTurn()) {
      try {
        compare();
      } catch (SQLException | RuntimeException e) {
        // The node reports its own outage.
        LOG.debug("Cannot compare the node's database with the application's", e);
      }
    }
  }

  private void compare() throws SQLException {
    // The copy comes first, because a later append may be on a newer server than the node has seen.
    var appended = new HashMap<>(appendedTo);
    var own = node.fingerprint();
    ofNode = own;
    appendedTo.remove(own);
    databases.refresh(own);
    var found = databases.unread();
    appended.keySet().removeIf(each -> own.equals(each) || found.containsKey(each));
    appended.values().removeAll(found.values());
    // The second fingerprint shows that the server has not restarted in between.
    if (!isClosed && own.equals(node.fingerprint())) {
      report(
          Stream.concat(found.values().stream(), appended.values().stream().distinct())
              .sorted()
              .toList(),
          databases.allDifferFrom(own));
    }
  }

  private void report(List<String> addresses, boolean allDiffer) {
    if (!unread.containsAll(addresses)) {
      LOG.error(
          "The application can append to the outbox in %s, which its embedded Inorder node does not read. Such events wait unless a node runs there"
              .formatted(String.join(", ", addresses)));
    }
    if (allDiffer && !differs) {
      LOG.error("Inorder: " + FAULT);
    }
    unread = Stream.concat(addresses.stream(), databases.unchecked()).toList();
    differs = allDiffer;
    node.setUnreadDatabases(Math.max(unread.size(), allDiffer ? 1 : 0));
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
