package dev.inorder.spring.embedded;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The databases of the application's data source, which may be a router. Looking into each covers
 * the appends that this process has not seen: those in plain SQL, and those before its start.
 */
final class ApplicationDatabases {
  private static final Duration INTERVAL = Duration.ofMinutes(10);
  private static final Duration INTERVAL_WHILE_DOWN = Duration.ofSeconds(30);

  private final DataSource application;
  private final DatabaseProbe withoutKey;
  private final Map<DataSource, DatabaseProbe> targets = new LinkedHashMap<>();
  private volatile boolean isClosed;

  ApplicationDatabases(DataSource application) {
    this.application = application;
    this.withoutKey = new DatabaseProbe("the application's DataSource", this::findWithoutKey);
  }

  boolean hasTargets() {
    return !namedTargets(application).isEmpty();
  }

  /** Looks at the databases until one is or may be the node's, and returns whether there is one. */
  boolean search(String ofNode) {
    for (var probe : probes()) {
      probe.refresh(ofNode, INTERVAL);
      if (!probe.isKnownToDifferFrom(ofNode)) {
        return true;
      }
    }
    return false;
  }

  /** Looks at the databases that are due. If some are slow, the next call goes on with the rest. */
  void refresh(String ofNode) {
    var interval = allDifferFrom(ofNode) ? INTERVAL_WHILE_DOWN : INTERVAL;
    long start = System.nanoTime();
    var oldestFirst = probes();
    oldestFirst.sort(Comparator.comparingLong(probe -> -probe.age(start)));
    for (var probe : oldestFirst) {
      if (!isClosed && System.nanoTime() - start < FoundDatabase.TIMEOUT.toNanos()) {
        probe.refresh(ofNode, probe.equals(withoutKey) ? Duration.ZERO : interval);
      }
    }
  }

  boolean allDifferFrom(String ofNode) {
    return probes().stream().allMatch(probe -> probe.isKnownToDifferFrom(ofNode));
  }

  /** The address of each database that has an outbox and is not the node's, by its fingerprint. */
  Map<String, String> unread() {
    var addresses = new HashMap<String, String>();
    probes()
        .forEach(probe ->
            probe.unread().ifPresent(found -> addresses.put(found.fingerprint(), found.address())));
    return addresses;
  }

  /** The targets that have never answered. Events from before the start may wait in them. */
  Stream<String> unchecked() {
    return targets.values().stream().flatMap(probe -> probe.unchecked().stream());
  }

  /** Ends a running {@link #refresh}. It is the only method for other threads. */
  void close() {
    isClosed = true;
  }

  private List<DatabaseProbe> probes() {
    var current = namedTargets(application);
    targets.keySet().retainAll(current.keySet());
    current.forEach((source, name) ->
        targets.computeIfAbsent(source, key -> new DatabaseProbe(name, () -> findTarget(source))));
    var all = new ArrayList<>(targets.values());
    all.add(0, withoutKey);
    return all;
  }

  private FoundDatabase findWithoutKey() throws SQLException {
    try {
      return FoundDatabase.throughPool(application);
    } catch (RuntimeException e) {
      // A router without a default gives no connection outside a request.
      if (hasTargets()) {
        return FoundDatabase.NONE;
      }
      throw e;
    }
  }

  private static FoundDatabase findTarget(DataSource source) throws SQLException {
    if (source instanceof AbstractRoutingDataSource router && hasOwnTargets(router)) {
      throw new SQLException(
          "it overrides determineTargetDataSource, so it may choose targets that it does not list");
    }
    return FoundDatabase.besidePool(source);
  }

  private static boolean hasOwnTargets(AbstractRoutingDataSource router) {
    var choice =
        ReflectionUtils.findMethod(ClassUtils.getUserClass(router), "determineTargetDataSource");
    return choice != null && choice.getDeclaringClass() != AbstractRoutingDataSource.class;
  }

  /**
   * Lists what a router chooses from, also behind proxies and further routers. A router itself
   * stands for the targets that it does not list.
   */
  private static Map<DataSource, String> namedTargets(DataSource source) {
    var all = new LinkedHashMap<DataSource, String>();
    var direct = new LinkedHashMap<DataSource, String>();
    try {
      if (source.isWrapperFor(AbstractRoutingDataSource.class)) {
        var router = source.unwrap(AbstractRoutingDataSource.class);
        if (hasOwnTargets(router)) {
          all.put(router, "the router " + ClassUtils.getShortName(router.getClass()));
        }
        var byKey = router.getResolvedDataSources();
        Optional.ofNullable(router.getResolvedDefaultDataSource())
            .ifPresent(target -> direct.put(target, "the router's default target"));
        byKey.forEach((key, target) -> direct.put(target, "the router's target " + key));
      }
    } catch (SQLException | RuntimeException e) {
      // A subclass that finds its targets itself may never resolve any.
      return all;
    }

    direct.forEach((target, name) -> {
      var inner = namedTargets(target);
      all.putAll(inner.isEmpty() ? Map.of(target, name) : inner);
    });
    return all;
  }
}
