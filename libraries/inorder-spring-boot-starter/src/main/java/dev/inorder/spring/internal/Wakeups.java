package dev.inorder.spring.internal;

import dev.inorder.client.Notifications;
import dev.inorder.client.Worker;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes wake-ups between the application and its node, which start and stop independently. */
public final class Wakeups {
  private volatile Map<String, Worker> workers = Map.of();
  private volatile @Nullable Runnable embeddedNode;
  private volatile @Nullable Notifications notifications;

  /** Sets what wakes the embedded node; null once that has stopped. */
  public void setEmbeddedNode(@Nullable Runnable node) {
    embeddedNode = node;
  }

  /** Sets the running workers by subscription, and the notifications if those are enabled. */
  public void set(Map<String, Worker> workers, @Nullable Notifications notifications) {
    var earlier = this.notifications;
    this.workers = workers;
    this.notifications = notifications;
    if (earlier != null) {
      earlier.close();
    }
  }

  /** A transaction with new events has committed. */
  public void committed() {
    var node = embeddedNode;
    var sender = notifications;
    if (node != null) {
      node.run();
    } else if (sender != null) {
      sender.committed();
    }
  }

  /** Wakes a subscription's worker, and returns whether one runs here. */
  public boolean wake(String subscription) {
    var worker = workers.get(subscription);
    if (worker != null) {
      worker.wake();
    }
    return worker != null;
  }
}
