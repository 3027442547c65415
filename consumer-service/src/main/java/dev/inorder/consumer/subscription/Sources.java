package dev.inorder.consumer.subscription;

import java.util.List;

/** The queues of all sources. */
public interface Sources {
  /** Those that this process has opened. */
  List<SourceQueue> queues();

  /** Also opens those that another consumer has added. */
  List<SourceQueue> discoverQueues();
}
