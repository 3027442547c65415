package dev.inorder.kit.http.server;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.Callback;

/**
 * A connection that is ended when a head does not come whole before its deadline, and that can be
 * given up for another one while it waits for its client.
 */
final class ClientConnection extends HttpConnection {
  private final Duration headDeadline;
  private final long idle;
  private final AtomicReference<Turn> turn = new AtomicReference<>(Turn.OF_THE_CLIENT);
  private volatile long since = System.nanoTime();
  private boolean isInHead;
  private long headBegan;

  private enum Turn {
    OURS,
    OF_THE_CLIENT,
    NOBODYS
  }

  ClientConnection(
      HttpConfiguration configuration, Connector connector, EndPoint end, Duration headDeadline) {
    super(configuration, connector, end);
    this.headDeadline = headDeadline;
    this.idle = configuration.getIdleTimeout();
  }

  /** Since when it waits for its client, in nanoseconds, where it does. */
  long since() {
    return since;
  }

  boolean isWaiting() {
    return turn.get() == Turn.OF_THE_CLIENT;
  }

  /** Ends it if it still waits for its client: nothing that is being worked on is lost. */
  boolean giveUp() {
    boolean isGivenUp = turn.compareAndSet(Turn.OF_THE_CLIENT, Turn.NOBODYS);
    if (isGivenUp) {
      getEndPoint().close();
    }
    return isGivenUp;
  }

  /** From now on it is the client that has to send something. */
  void startWaiting() {
    since = System.nanoTime();
    turn.compareAndSet(Turn.OURS, Turn.OF_THE_CLIENT);
  }

  /** Whether what has come may still be worked on. */
  boolean stopWaiting() {
    turn.compareAndSet(Turn.OF_THE_CLIENT, Turn.OURS);
    return turn.get() == Turn.OURS;
  }

  @Override
  public void onOpen() {
    if (stopWaiting()) {
      super.onOpen();
    } else {
      getEndPoint().close();
    }
  }

  /** Waits for the next head, or for the rest of one. */
  @Override
  public void fillInterested(Callback callback) {
    boolean wasInHead = isInHead;
    isInHead = getParser().inHeaderState() && !getParser().isStart();
    if (isInHead && !getConnector().isShutdown()) {
      headBegan = wasInHead ? headBegan : System.nanoTime();
      long spent = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - headBegan);
      getEndPoint().setIdleTimeout(Math.max(1, headDeadline.toMillis() - spent));
    }
    startWaiting();
    super.fillInterested(callback);
  }

  @Override
  public void onFillable() {
    if (stopWaiting()) {
      if (isInHead && !getConnector().isShutdown()) {
        getEndPoint().setIdleTimeout(idle);
      }
      super.onFillable();
    }
  }
}
