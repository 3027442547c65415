package dev.inorder.spring.internal;

import dev.inorder.client.Notifications;
import dev.inorder.client.Worker;
import dev.inorder.client.internal.FastAppend;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes wake-ups between the application and its node, which start and stop independently. */
public final class Wakeups {
  private volatile Map<String, Worker> workers = Map.of();
  private volatile @Nullable NodeListener embeddedNode;
  private volatile @Nullable Notifications notifications;

  /** What the embedded node learns of the application's appends. */
  public interface NodeListener {
    /** An event was written in the open transaction of this connection. */
    void appended(Connection connection) throws SQLException;

    /** A transaction with new events has committed. */
    void committed();

    /** Only a node of the same release knows the tables well enough to write them directly. */
    FastAppend fastAppend();
  }

  /** Sets the embedded node's listener; null once that has stopped. */
  public void setEmbeddedNode(@Nullable NodeListener node) {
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
      node.committed();
    } else if (sender != null) {
      sender.committed();
    }
  }

  /** An event was written in the open transaction of this connection. */
  public void appended(Connection connection) throws SQLException {
    var node = embeddedNode;
    if (node != null) {
      node.appended(connection);
    }
  }

  /** The embedded node's, while one runs. */
  public FastAppend fastAppend() {
    var node = embeddedNode;
    return node == null ? FastAppend.NONE : node.fastAppend();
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
