package dev.inorder.spring.internal;

import java.util.Map;
import java.util.Optional;

/** The embedded node's part of the health indicator. */
public interface NodeHealth {
  /** Why the node is not ready, if it is not. */
  Optional<String> fault();

  /** Why fetching fails, by the name of each upstream where it does. */
  Map<String, String> failingUpstreams();
}
