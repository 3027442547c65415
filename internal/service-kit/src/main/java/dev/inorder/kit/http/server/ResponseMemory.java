package dev.inorder.kit.http.server;

import dev.inorder.kit.http.Role;
import java.util.concurrent.Semaphore;

/**
 * The memory that long answers may take until their clients have taken them. Those to whoever only
 * reads have a share of their own: however many are left unread, what was done is still told.
 */
final class ResponseMemory {
  /** Bytes up to which an answer is not counted: the heap bears one for each connection. */
  private static final int SHORT = 16 * 1024;

  private final int size;
  private final Semaphore toReaders;
  private final Semaphore toOthers;

  /** A large batch wakes a relay, whose claim must not displace the batch's response. */
  private final Semaphore toRelays;

  /** A reader that hangs must not displace a claim. */
  private final Semaphore toFeeds;

  /**
   * Divides memory.
   *
   * @param bytes that all long answers to those who read may have, and as many each for relays, for
   *     feeds and for all others
   */
  ResponseMemory(int bytes) {
    this.size = bytes;
    this.toReaders = new Semaphore(bytes);
    this.toOthers = new Semaphore(bytes);
    this.toRelays = new Semaphore(bytes);
    this.toFeeds = new Semaphore(bytes);
  }

  /** A sixteenth of the heap for each share. */
  static ResponseMemory ofHeap() {
    long share = Runtime.getRuntime().maxMemory() / 16;
    return new ResponseMemory((int) Math.min(share, Integer.MAX_VALUE));
  }

  /**
   * Has an answer sent, unless there is no room for it now: while it waited for some, it would take
   * it all the same. One that is longer than all there is goes alone.
   *
   * @param role what somebody must be allowed to do who gets it
   * @param bytes how long it is
   * @return whether it was sent
   */
  boolean send(Role role, int bytes, Runnable sending) {
    var share =
        switch (role) {
          case ANYBODY, METRICS, READ -> toReaders;
          case RELAY -> toRelays;
          case FEED -> toFeeds;
          case WRITE, OPERATE -> toOthers;
        };
    int needed = bytes > SHORT ? Math.min(bytes, size) : 0;
    if (!share.tryAcquire(needed)) {
      return false;
    }
    try {
      sending.run();
    } finally {
      share.release(needed);
    }
    return true;
  }
}
