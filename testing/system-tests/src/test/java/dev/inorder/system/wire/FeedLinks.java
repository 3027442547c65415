package dev.inorder.system.wire;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Proxies between readers and producers. In a storm, half of all fetches meet a fault. */
public final class FeedLinks implements AutoCloseable {
  private final Storm.Deck deck;
  private final List<FaultProxy> proxies = new ArrayList<>();
  private volatile boolean isStormy;

  public FeedLinks(long seed) {
    this.deck = new Storm.Deck(seed, Stream.of(Refusal.values()));
  }

  /** The way from one reader to one producer. */
  public final class Link {
    private final FaultProxy proxy;
    private final AtomicReference<Optional<Fault>> next = new AtomicReference<>(Optional.empty());
    private volatile boolean isCut;

    private Link(FaultProxy proxy) {
      this.proxy = proxy;
      proxy.follow(ignored -> faultOfNext());
    }

    public String url() {
      return proxy.url();
    }

    /** Loses every further request until {@link #mend}. */
    public void cut() {
      isCut = true;
    }

    public void mend() {
      isCut = false;
    }

    /**
     * Has the next fetch hang until its reader gives up, and returns the condition that it does.
     */
    public Callable<Boolean> hang(Random random) {
      next.set(Optional.of(random.nextBoolean() ? SlowFault.HALF_OPEN : SlowFault.SLOW_ANSWER));
      return () -> next.get().isEmpty();
    }

    private Optional<Fault> faultOfNext() {
      return isCut
          ? Optional.of(WireFault.REQUEST_LOST)
          : next.getAndSet(Optional.empty()).or(() -> isStormy ? deck.deal() : Optional.empty());
    }
  }

  /** The producer's address is asked for on each request. */
  public Link to(Supplier<URI> producer) {
    proxies.add(new FaultProxy(producer));
    return new Link(proxies.getLast());
  }

  public void storm() {
    isStormy = true;
  }

  public void calm() {
    isStormy = false;
  }

  /** Whether each kind of fault has been dealt. */
  public boolean hasDealtAll() {
    return deck.isThrough();
  }

  @Override
  public void close() {
    proxies.forEach(FaultProxy::close);
  }
}
