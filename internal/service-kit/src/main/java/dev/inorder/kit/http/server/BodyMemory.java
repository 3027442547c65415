package dev.inorder.kit.http.server;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Role;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * The memory that bodies may take at the same time. One that arrives takes only what has arrived of
 * it: whoever announces much and sends little keeps nobody out. Its beginning and its rest are of
 * different shares, so that no number of long ones keeps a short one out. A long one that has
 * arrived waits for its turn to be worked on, which takes several times its bytes and which no
 * client can draw out. A request that goes on to wait gives all that back, and takes what it
 * retains from a share for waiting.
 */
final class BodyMemory {
  /** Bytes up to which a body is a short one. */
  static final int SHORT = 64 * 1024;

  /** Long enough for one that is refused to make room for the others that wait. */
  private static final Duration FOR_ROOM = Duration.ofMillis(200);

  private static final Duration FOR_WORK = Duration.ofSeconds(2);

  /** Bytes that a waiting request may retain without being counted, like a short response. */
  private static final int UNCOUNTED = 16 * 1024;

  private final Share beginnings;
  private final Share rests;
  private final Share work;
  private final Semaphore waiting;

  /** Readers must not keep an append from waiting. */
  private final Semaphore waitingFeeds;

  /**
   * Divides memory.
   *
   * @param bytes that may be worked on, and that the first {@value #SHORT} of all bodies may have
   *     together; what comes behind those may have twice as many; waiting fetches, and other
   *     waiting requests, may retain as many
   * @param forRoom how long what arrives waits for room
   * @param forWork how long a body that has arrived waits for its turn
   */
  BodyMemory(int bytes, Duration forRoom, Duration forWork) {
    this.beginnings = new Share(bytes, forRoom);
    this.rests = new Share(2 * bytes, forRoom);
    this.work = new Share(bytes, forWork);
    this.waiting = new Semaphore(bytes);
    this.waitingFeeds = new Semaphore(bytes);
  }

  /** A sixteenth of the heap to work on. */
  static BodyMemory ofHeap() {
    long share = Runtime.getRuntime().maxMemory() / 16;
    return new BodyMemory((int) Math.min(share, Integer.MAX_VALUE / 2), FOR_ROOM, FOR_WORK);
  }

  /** The place of a body, of which nothing has arrived. */
  Reservation place() {
    return new Reservation();
  }

  /** What one body takes, until it is closed. */
  final class Reservation implements AutoCloseable {
    private int beginning;
    private int rest;
    private int worked;
    private Runnable endWait = () -> {};

    /**
     * Takes memory for bytes that have arrived.
     *
     * @throws RequestRejected if there is none in time
     */
    void arrived(int bytes) {
      int ofBeginning = Math.min(bytes, SHORT - beginning);
      beginnings.take(ofBeginning);
      beginning += ofBeginning;
      rests.take(bytes - ofBeginning);
      rest += bytes - ofBeginning;
    }

    /**
     * Takes memory for what is made of a body that has arrived. A short one needs none: how many of
     * them are worked on is bounded by the queues of the database.
     *
     * @throws RequestRejected if there is none in time
     */
    void work() {
      if (rest > 0) {
        // One that is longer than all there is goes alone.
        int needed = Math.min(beginning + rest, work.size);
        work.take(needed);
        worked = needed;
      }
    }

    /** Releases what {@link #work} took. */
    void endWork() {
      work.free.release(worked);
      worked = 0;
    }

    /** Releases the body, and returns whether there is capacity for what the request retains. */
    boolean beginWait(Role role, int retained) {
      close();
      var share = role == Role.FEED ? waitingFeeds : waiting;
      int needed = retained > UNCOUNTED ? retained : 0;
      if (!share.tryAcquire(needed)) {
        return false;
      }
      endWait = () -> share.release(needed);
      return true;
    }

    @Override
    public void close() {
      beginnings.free.release(beginning);
      rests.free.release(rest);
      beginning = 0;
      rest = 0;
      endWork();
      endWait.run();
      endWait = () -> {};
    }
  }

  /** Bytes that are taken in the order in which they are asked for. */
  private record Share(int size, Semaphore free, Duration patience) {
    Share(int size, Duration patience) {
      this(size, new Semaphore(size, true), patience);
    }

    void take(int bytes) {
      // Nothing must not be asked for: it would stand in the queue all the same.
      if (bytes > 0 && !isTaken(bytes)) {
        var detail =
            "the memory limit for in-flight requests is reached; this body or NDJSON line was not processed";
        throw new RequestRejected(ProblemCode.STORAGE_UNAVAILABLE.problem(detail));
      }
    }

    private boolean isTaken(int bytes) {
      try {
        return free.tryAcquire(bytes, patience.toNanos(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }
}
