package dev.inorder.nodeapi;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A node that runs in the application's process. */
public interface StartedNode extends AutoCloseable {
  /** A part of the node that serves HTTP. */
  enum Part {
    PRODUCER,
    CONSUMER,
    CONSOLE
  }

  /** The response to a {@link #request}. */
  record Reply(int status, String json) {}

  /** The address of a part's port, if the node has ports. */
  Optional<URI> url(Part part);

  /** Lets the node begin its background work, which waits a few seconds at most for this call. */
  void applicationStarted();

  /** Tells the node that events were committed, and returns at once. */
  void appended();

  /** The version of Inorder that the node runs. */
  String version();

  /** Why the node is not ready, if it is not. */
  Optional<String> fault();

  /** Why fetching fails, by the name of each upstream where it does. */
  Map<String, String> failingUpstreams();

  /** The paused subscriptions, or none if the database is unavailable. */
  Set<String> pausedSubscriptions();

  /** Runs {@link PreparedNode#FINGERPRINT} on one of the node's pooled connections. */
  String fingerprint();

  /** Sets the gauge of the application's databases that are not the node's. */
  void setUnreadDatabases(int count);

  /** Serves a request on a thread of the node, and returns at once. */
  void serve(Part part, NodeCall.Head head, NodeCall call);

  /** Calls the HTTP API without a token, and waits. The target is a path with its query. */
  Reply request(Part part, String method, String target, String json);

  /** Registers the present and all later metrics. They are removed when the node is closed. */
  void publishMetrics(Function<NodeMetric, NodeMetric.Registration> registry);

  /**
   * Stops the node. After a deadline it throws, and the rest of the stop runs in the background.
   */
  @Override
  void close();
}
