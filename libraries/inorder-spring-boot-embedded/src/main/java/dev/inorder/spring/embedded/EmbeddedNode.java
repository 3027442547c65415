package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.spring.internal.NodeHealth;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/**
 * The node in this application. Inject it to learn its addresses, whose ports are free ones unless
 * {@code inorder.ports} is set. It starts before the web server and the handlers, and stops after
 * them.
 */
public final class EmbeddedNode implements SmartLifecycle, NodeHealth {
  /** Before the application's own lifecycle beans, which may append. */
  private static final int PHASE = Integer.MIN_VALUE / 2;

  private final NodeConfiguration configuration;
  private volatile @Nullable IsolatedNode node;

  EmbeddedNode(NodeConfiguration configuration) {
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
  public synchronized void start() {
    if (node == null) {
      node = configuration.start();
    }
  }

  @Override
  public synchronized void stop() {
    var current = node;
    node = null;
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
    return PHASE;
  }

  private IsolatedNode running() {
    var current = node;
    if (current == null) {
      throw new IllegalStateException("The embedded Inorder node is not running");
    }
    return current;
  }
}
