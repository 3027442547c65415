package dev.inorder.spring.embedded;

import dev.inorder.client.internal.FastAppend;
import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.nodeapi.StartedNode.Part;
import dev.inorder.spring.internal.ApplicationDatabase;
import dev.inorder.spring.internal.Declarations;
import dev.inorder.spring.internal.NodeHealth;
import dev.inorder.spring.internal.NodeHook;
import dev.inorder.spring.internal.Wakeups;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * The node in this application. It has no port unless {@code inorder.ports} is set; inject it then
 * to learn its addresses. It starts before the web server and the handlers, and stops after them.
 */
public final class EmbeddedNode implements SmartLifecycle, NodeHealth {
  private static final Log LOG = LogFactory.getLog(EmbeddedNode.class);

  private final ApplicationContext context;
  private final ApplicationDatabase database;
  private final Declarations declarations;
  private final Wakeups wakeups;
  private volatile @Nullable Run run;
  private volatile boolean isInUse = true;
  private volatile boolean hasApplicationStarted;

  /** The node between a start and a stop. */
  record Run(StartedNode node, boolean hasTokens, SameDatabaseCheck check, FastAppend fastAppend)
      implements Wakeups.NodeListener {
    @Override
    public void appended(Connection connection) throws SQLException {
      check.appended(connection);
    }

    @Override
    public void committed() {
      node.appended();
    }
  }

  EmbeddedNode(
      ApplicationContext context,
      ApplicationDatabase database,
      Declarations declarations,
      Wakeups wakeups) {
    this.context = context;
    this.database = database;
    this.declarations = declarations;
    this.wakeups = wakeups;
  }

  /** The address of the producer's HTTP API, which is the {@code url} for other services. */
  public URI producerUrl() {
    return url(Part.PRODUCER);
  }

  /** The address of the consumer's HTTP API. */
  public URI consumerUrl() {
    return url(Part.CONSUMER);
  }

  /** The address of the console's pages. */
  public URI consoleUrl() {
    return url(Part.CONSOLE).resolve("/console/");
  }

  @Override
  public boolean isInUse() {
    return isInUse;
  }

  @Override
  public Optional<String> fault() {
    return run()
        .map(current -> current.node.fault().or(current.check::fault))
        .orElse(Optional.of("not running"));
  }

  @Override
  public Optional<String> version() {
    return run().map(current -> current.node.version());
  }

  @Override
  public Map<String, String> failingUpstreams() {
    return run().map(current -> current.node.failingUpstreams()).orElse(Map.of());
  }

  @Override
  public List<String> unreadDatabases() {
    return run().map(current -> current.check.unread()).orElse(List.of());
  }

  @Override
  public Set<String> pausedSubscriptions() {
    return run().map(current -> current.node.pausedSubscriptions()).orElse(Set.of());
  }

  @Override
  public synchronized void start() {
    if (run == null) {
      database
          .dataSource()
          .ifPresentOrElse(
              this::startOn, () -> stayOff("the application context has no DataSource"));
    }
  }

  private void startOn(DataSource source) {
    var hook = Optional.ofNullable(context.getBeanProvider(NodeHook.class).getIfAvailable());
    var file = PropertyTree.read(context.getEnvironment());
    hook.ifPresent(each -> each.configure(file));
    var configuration = new NodeConfiguration(context, file);
    try {
      var prepared = configuration.prepare(source, declarations.kinds(), wakeups::wake);
      hook.ifPresent(each -> each.beforeStart(prepared));
      try {
        startPrepared(prepared, source);
      } finally {
        hook.ifPresent(each -> each.afterStart(run().map(Run::node)));
      }
    } catch (ApplicationDatabase.NotPostgres e) {
      if (!configuration.isEmpty() || !declarations.kinds().isEmpty()) {
        throw new CannotStart(String.valueOf(e.getMessage()));
      }
      stayOff("the database is not PostgreSQL, and the application has no flow type or handler");
    } catch (SQLException e) {
      throw new IllegalStateException(
          "The embedded Inorder node cannot use the application's database", e);
    } catch (CannotStart e) {
      throw new CannotStart(configuration.reword(String.valueOf(e.getMessage())));
    }
  }

  private void startPrepared(PreparedNode prepared, DataSource source) {
    // These would leave out what the node applies before they are declared.
    declarations.declareFromNow();
    var node = prepared.start();
    run =
        new Run(
            node,
            prepared.hasTokens(),
            new SameDatabaseCheck(source, node),
            new TrustedConnections());
    wakeups.setEmbeddedNode(run);
    try {
      declarations.declare();
      if (ClassUtils.isPresent(
          "io.micrometer.core.instrument.MeterRegistry", getClass().getClassLoader())) {
        NodeMeters.publish(node, context);
      }
      if (hasApplicationStarted) {
        node.applicationStarted();
      }
    } catch (RuntimeException e) {
      stop();
      throw e;
    }
  }

  private void stayOff(String reason) {
    // Health must not be up while configured upstreams or subscriptions get no events.
    isInUse =
        Stream.of("upstreams", "subscriptions")
            .anyMatch(key ->
                Binder.get(context.getEnvironment())
                    .bind("inorder." + key, Bindable.mapOf(String.class, Object.class))
                    .isBound());
    LOG.warn("The embedded Inorder node does not start, because " + reason);
  }

  @Override
  public synchronized void stop() {
    var current = run;
    run = null;
    wakeups.setEmbeddedNode(null);
    if (current != null) {
      current.check.close();
      try {
        current.node.close();
      } catch (RuntimeException e) {
        // The node's own logger goes through java.util.logging, which is off once the JVM exits.
        LOG.error("Failed to stop the embedded Inorder node cleanly: " + e.getMessage(), e);
      }
    }
  }

  @Override
  public boolean isRunning() {
    return run != null;
  }

  @Override
  public int getPhase() {
    return Declarations.PHASE;
  }

  void applicationStarted() {
    hasApplicationStarted = true;
    run().ifPresent(current -> current.node.applicationStarted());
  }

  Optional<Run> run() {
    return Optional.ofNullable(run);
  }

  private URI url(Part part) {
    return run()
        .orElseThrow(() -> new IllegalStateException("The embedded Inorder node is not running"))
        .node
        .url(part)
        .orElseThrow(() ->
            new IllegalStateException(
                "The embedded Inorder node has no port; set inorder.ports to give it some"));
  }
}
