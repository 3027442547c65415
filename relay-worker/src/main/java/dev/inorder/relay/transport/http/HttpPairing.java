package dev.inorder.relay.transport.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.event.SourceId;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import dev.inorder.relay.transport.http.HttpOutbox.Fence;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Offers the relay's consumer to the producer, which delivers to only one (protocol.md, Pairing).
 * Any thread may do so. If their responses overtake each other, the next offer corrects that, and
 * meanwhile the services refuse a wrong ID.
 */
public final class HttpPairing implements Fence, AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Twice what the producer needs to decide. */
  private static final int OFFERS_UNTIL_DECIDED = 10;

  private static final String ID = "[A-Za-z0-9._-]{1,64}";
  private static final Set<String> TOKEN_CODES = Set.of("unauthorized", "forbidden");
  private static final String UNDECIDED =
      "the producer has another consumer, and is checking whether that one is gone";

  private final ServiceClient producer;
  private final ServiceClient consumer;
  private final String address;
  private volatile Optional<SourceId> source = Optional.empty();
  private volatile Optional<Standing> standing = Optional.empty();
  private volatile Optional<String> tokenFault = Optional.empty();
  private volatile boolean hasOffered;

  public HttpPairing(Contact producer, Contact consumer) {
    this.producer = new ServiceClient(producer);
    this.consumer = new ServiceClient(consumer);
    this.address = consumer.url().toASCIIString();
  }

  /** What the producer last said of a consumer. */
  private record Standing(String id, boolean isPaired, Optional<String> refusal) {}

  @Override
  public Optional<String> consumer() {
    if (standing.isEmpty()) {
      offer();
    }
    var known = standing;
    if (known.isPresent() && !known.get().isPaired) {
      throw new PeerFailed(known.get().refusal.orElse(UNDECIDED));
    }
    return known.map(Standing::id);
  }

  /** Like {@link #consumer}, but waits for the decision, for a relay that makes no other offers. */
  public Optional<String> consumerOnceDecided() {
    if (standing.isEmpty()) {
      offer();
    }
    for (int i = 0; i < OFFERS_UNTIL_DECIDED && isUnpaired() && refusal().isEmpty(); i++) {
      pause();
      offer();
    }
    return consumer();
  }

  /** Whether the relay must leave events to others. An unreachable consumer is no reason. */
  public boolean isBarred() {
    if (!hasOffered) {
      renew();
    }
    return isUnpaired();
  }

  /** Why the producer refuses the consumer, if it does. */
  public Optional<String> refusal() {
    return standing.flatMap(Standing::refusal);
  }

  /**
   * Why the consumer refuses the relay's token, if it does. Without events to deliver, nothing else
   * shows that.
   */
  public Optional<String> tokenFault() {
    return tokenFault;
  }

  /** Offers once, reports a refusal as a failure, and says how long to wait for the next offer. */
  public Duration step(Consumer<RelayEvent> events) {
    renew();
    refusal()
        .ifPresentOrElse(
            why -> events.accept(new RelayEvent.Failed(Peer.PRODUCER, why, INTERVAL)),
            () -> events.accept(new RelayEvent.Answered(Peer.PRODUCER)));
    return INTERVAL;
  }

  /** After a failure the last decision stands. */
  private void renew() {
    try {
      offer();
    } catch (PeerFailed e) {
      // Claims, deliveries and probes meet the same outage, and report it.
    }
  }

  @Override
  public void close() {
    producer.close();
    consumer.close();
  }

  private boolean isUnpaired() {
    return standing.filter(known -> !known.isPaired).isPresent();
  }

  private void offer() {
    var previous = standing.map(Standing::id);
    if (source.isEmpty()) {
      tell(Optional.empty(), previous);
    }
    source.ifPresent(own -> {
      Optional<String> id = Optional.empty();
      try {
        var reply = consumer.get("progress/consumer?source=" + own, HttpOutbox.LONGEST_REQUEST);
        tokenFault =
            reply
                .text("code")
                .filter(TOKEN_CODES::contains)
                .map(ignored -> reply.failed("from the consumer").getMessage());
        id = text(reply, "consumer");
      } finally {
        // Also if the consumer is down: a relay that waits for it keeps others from its place.
        tell(id.filter(text -> text.matches(ID)), previous);
        hasOffered = true;
      }
    });
  }

  private void tell(Optional<String> id, Optional<String> previous) {
    var body = JsonNodeFactory.instance.objectNode().put("address", address);
    id.ifPresent(now -> body.put("consumer", now));
    previous.ifPresent(before -> body.put("previous", before));
    var reply = producer.post("outbox/pairing", body.toString(), HttpOutbox.LONGEST_REQUEST);
    source = text(reply, "source").flatMap(SourceId::parse);
    var result = text(reply, "result");
    var offered = id.or(() -> previous);
    if (result.isPresent() && offered.isPresent()) {
      standing =
          Optional.of(
              new Standing(offered.get(), result.get().equals("paired"), text(reply, "detail")));
    }
  }

  /**
   * A member of a successful response. A proxy that hides the route has none. A lasting error is
   * left to the request that follows, which knows what to make of it.
   */
  private static Optional<String> text(Reply reply, String name) {
    if (reply.status() == 200) {
      return reply.text(name);
    }
    var failure = reply.failed("while pairing the producer with the consumer");
    if (failure.kind() == PeerFailed.Kind.PASSING) {
      throw failure;
    }
    return Optional.empty();
  }

  private static void pause() {
    try {
      Thread.sleep(INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerFailed(UNDECIDED);
    }
  }
}
