package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.spring.internal.Declarations;
import dev.inorder.spring.internal.NodeHealth;
import dev.inorder.spring.internal.Wakeups;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * The node in this application. Inject it to learn its addresses, whose ports are free ones unless
 * {@code inorder.ports} is set. It starts before the web server and the handlers, and stops after
 * them.
 */
public final class EmbeddedNode implements SmartLifecycle, NodeHealth {
  private final NodeConfiguration configuration;
  private final Declarations declarations;
  private final Wakeups wakeups;
  private volatile @Nullable IsolatedNode node;

  EmbeddedNode(NodeConfiguration configuration, Declarations declarations, Wakeups wakeups) {
    this.wakeups = wakeups;
    this.declarations = declarations;
    this.configuration = configuration;
  }

  /** The address of the producer's HTTP API, which is the {@code url} for other services. */
  public URI producerUrl() {
    return running().url("producer");
  }

  /** The address of the consumer's HTTP API. */
  public URI consumerUrl() {
    return running().url("consumer");
  }

  /** The address of the console's pages. */
  public URI consoleUrl() {
    return running().url("console").resolve("/console/");
  }

  @Override
  public Optional<String> fault() {
    var current = node;
    return current == null ? Optional.of("not running") : current.fault();
  }

  @Override
  public Map<String, String> failingUpstreams() {
    var current = node;
    return current == null ? Map.of() : current.failingUpstreams();
  }

  @Override
  public synchronized void start() {
    if (node == null) {
      // Before the node applies an event of a new kind, and again in case it creates the schema.
      declarations.declare();
      node = configuration.start();
      wakeups.setEmbeddedNode(running().connect(wakeups::wake));
      try {
        declarations.declare();
      } catch (RuntimeException e) {
        stop();
        throw e;
      }
      declarations.kinds().stream().filter(running()::isUnknown).forEach(EmbeddedNode::warnOfTypo);
    }
  }

  @Override
  public synchronized void stop() {
    var current = node;
    node = null;
    wakeups.setEmbeddedNode(null);
    if (current != null) {
      current.close();
    }
  }

  @Override
  public boolean isRunning() {
    return node != null;
  }

  @Override
  public int getPhase() {
    return Declarations.PHASE;
  }

  /** It is no error, because an upstream may have another type of the same name. */
  private static void warnOfTypo(String kind) {
    LogFactory.getLog(EmbeddedNode.class)
        .warn(
            "A handler names the kind %s, but this application's flow type has no such event; check its spelling"
                .formatted(kind));
  }

  private IsolatedNode running() {
    var current = node;
    if (current == null) {
      throw new IllegalStateException("The embedded Inorder node is not running");
    }
    return current;
  }
}
