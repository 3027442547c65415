package dev.inorder.spring.internal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The embedded node's part of the health indicator. */
public interface NodeHealth {
  /** Returns false if the node stays off, and nothing is configured that needs it. */
  boolean isInUse();

  /** The version of Inorder, while the node runs. */
  Optional<String> version();

  /** Why the node is not ready, if it is not. */
  Optional<String> fault();

  /** Why fetching fails, by the name of each upstream where it does. */
  Map<String, String> failingUpstreams();

  /** The addresses of the application's databases that the node does not read. */
  List<String> unreadDatabases();

  /** The names of the paused subscriptions. */
  Set<String> pausedSubscriptions();
}
