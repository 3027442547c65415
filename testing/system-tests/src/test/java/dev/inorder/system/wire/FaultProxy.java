package dev.inorder.system.wire;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * Stands between callers and a service, and does to each request what a plan says. It speaks
 * HTTP/1.1 over plain sockets, a virtual thread for each connection.
 */
public final class FaultProxy implements AutoCloseable {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final Supplier<URI> service;
  private final Set<Socket> callers = ConcurrentHashMap.newKeySet();
  private final List<Message> asked = new CopyOnWriteArrayList<>();
  private final List<Played> played = new CopyOnWriteArrayList<>();
  private final List<IOException> broken = new CopyOnWriteArrayList<>();
  private volatile Plan plan = ignored -> Optional.empty();
  private volatile ServerSocket door;

  /**
   * Lets callers in.
   *
   * @param service asked for each request where the service is
   */
  public FaultProxy(Supplier<URI> service) {
    this.service = service;
    this.door = open(new InetSocketAddress(HOST, 0));
  }

  /** Says for each request which fault it meets; none, and it passes. */
  @FunctionalInterface
  interface Plan {
    Optional<Fault> faultOf(Message request) throws InterruptedException;
  }

  /**
   * A fault that was done to its end.
   *
   * @param nanos when
   */
  record Played(Fault fault, Message request, long nanos) {}

  public String url() {
    return "http://127.0.0.1:" + door.getLocalPort();
  }

  /** Where it listens, also while it is shut. */
  InetSocketAddress address() {
    return new InetSocketAddress(HOST, door.getLocalPort());
  }

  void follow(Plan other) {
    plan = other;
  }

  /** Lets everybody in and everything through from now on. */
  void heal() {
    follow(ignored -> Optional.empty());
    if (door.isClosed()) {
      door = open(address());
    }
  }

  /** Every request that came, so far. */
  List<Message> asked() {
    return asked;
  }

  /** Every fault that was done to its end, so far. */
  List<Played> played() {
    return played;
  }

  /** How often a fault was done to its end. */
  long times(Fault fault) {
    return played.stream().filter(one -> one.fault().equals(fault)).count();
  }

  /** Starts the record of faults anew. */
  void forget() {
    played.clear();
  }

  /** Every fault that could not be done to its end. */
  List<IOException> broken() {
    return broken;
  }

  /** Lets nobody in until it is healed, as a service that is down. */
  void shut() {
    close();
  }

  @Override
  public void close() {
    try {
      door.close();
      for (var caller : callers) {
        caller.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private ServerSocket open(InetSocketAddress address) {
    try {
      var opened = new ServerSocket();
      opened.setReuseAddress(true);
      opened.bind(address);
      Thread.ofVirtual().start(() -> letIn(opened));
      return opened;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void letIn(ServerSocket opened) {
    while (!opened.isClosed()) {
      try {
        var caller = opened.accept();
        callers.add(caller);
        Thread.ofVirtual().start(() -> serve(caller));
      } catch (IOException e) {
        // The door was closed.
      }
    }
  }

  private void serve(Socket caller) {
    try (caller) {
      caller.setTcpNoDelay(true);
      var in = new BufferedInputStream(caller.getInputStream());
      while (!caller.isClosed() && handle(in, caller)) {}
    } catch (IOException | UncheckedIOException e) {
      // The caller is gone, or the service does not answer: the caller's connection ends, too.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      callers.remove(caller);
    }
  }

  /** Takes one request to its end; false where no other came. */
  private boolean handle(InputStream in, Socket caller) throws IOException, InterruptedException {
    var request = Message.read(in);
    if (request.isEmpty()) {
      return false;
    }
    asked.add(request.get());
    var passage = new Passage(request.get(), caller, service.get());
    var fault = plan.faultOf(request.get());
    if (fault.isPresent()) {
      play(fault.get(), passage);
    } else {
      passage.answer(passage.forward());
    }
    return true;
  }

  private void play(Fault fault, Passage passage) throws IOException {
    try {
      fault.play(passage);
      played.add(new Played(fault, passage.request(), System.nanoTime()));
    } catch (IOException e) {
      broken.add(e);
      throw e;
    }
  }
}
