package dev.inorder.spring.embedded;

import dev.inorder.spring.embedded.ConnectionRecipe.ByDataSource;
import dev.inorder.spring.embedded.ConnectionRecipe.ByDriver;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Looks for an outbox in each target of a router. That covers the appends that this process has not
 * seen: those in plain SQL, and those before its start. Only one thread uses it.
 */
final class OutboxSearch {
  private static final Log LOG = LogFactory.getLog(EmbeddedNode.class);
  private static final Duration INTERVAL = Duration.ofMinutes(10);
  private static final Duration RETRY = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The catalog needs no grant. A standby has its primary's outbox, but takes no append. */
  private static final String HAS_OUTBOX =
      "SELECT 1 FROM pg_catalog.pg_proc WHERE proname = 'append_validated' AND NOT pg_catalog.pg_is_in_recovery()";

  private final DataSource application;
  private final Map<DataSource, Target> targets = new HashMap<>();

  private static final class Target {
    final DataSource source;
    long dueNanos = System.nanoTime();
    boolean hasFailed;
    Map<String, String> found = Map.of();

    Target(DataSource source) {
      this.source = source;
    }
  }

  OutboxSearch(DataSource application) {
    this.application = application;
  }

  /**
   * Searches the targets that are due. It leaves the rest for the next call if some are slow.
   *
   * @return the address of each database with an outbox, by its fingerprint
   */
  Map<String, String> run() {
    var current = RouterTargets.of(application);
    targets.keySet().retainAll(Set.copyOf(current));
    current.forEach(source -> targets.computeIfAbsent(source, Target::new));
    long start = System.nanoTime();
    var found = new HashMap<String, String>();
    for (var target :
        targets.values().stream()
            .sorted(Comparator.comparingLong(each -> each.dueNanos - start))
            .toList()) {
      if (target.dueNanos - start <= 0 && System.nanoTime() - start < TIMEOUT.toNanos()) {
        search(target);
      }
      found.putAll(target.found);
    }
    return found;
  }

  /** A target that fails keeps its last result. */
  private static void search(Target target) {
    try (var connection = connect(target.source)) {
      target.found =
          connection == null
              ? Map.of()
              : DatabaseFinder.onPrimary(connection, OutboxSearch::outbox);
      target.hasFailed = false;
    } catch (ApplicationDatabase.NotPostgres e) {
      target.hasFailed = false;
    } catch (SQLException | RuntimeException e) {
      if (!target.hasFailed) {
        LOG.warn(
            "Inorder cannot look for an outbox in a target of the routing data source, and keeps trying: "
                + e);
      }
      target.hasFailed = true;
    }
    target.dueNanos = System.nanoTime() + (target.hasFailed ? RETRY : INTERVAL).toNanos();
  }

  private static Map<String, String> outbox(Connection connection) throws SQLException {
    try (var query = connection.createStatement();
        var row = query.executeQuery(HAS_OUTBOX)) {
      return row.next()
          ? Map.of(DatabaseFinder.fingerprint(connection), DatabaseFinder.address(connection))
          : Map.of();
    }
  }

  /**
   * Connects beside the target's pool if it can, so that an idle tenant's pool stays closed.
   * Returns null for another kind of database.
   */
  private static @Nullable Connection connect(DataSource source) throws SQLException {
    try {
      var recipe = ConnectionRecipe.of(source);
      if (!(recipe instanceof ByDriver known)) {
        return ((ByDataSource) recipe).open().call();
      }
      known.parameters().put("socketTimeout", String.valueOf(TIMEOUT.toSeconds()));
      return known.url().contains("postgres")
          ? known.driver().connect(known.url(), known.parameters())
          : null;
    } catch (Exception e) {
      if (e.getCause() instanceof IOException || DatabaseFinder.hasOneConnection(source)) {
        throw new SQLException(e.getMessage(), e);
      }
      // The server may be there, with a login that only the data source knows.
      return source.getConnection();
    }
  }
}
