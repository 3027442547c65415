package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.definition.Subscription;
import java.util.List;
import java.util.Optional;

/** The protocol of one subscription's destination. Only {@link #send} connects. */
public interface DestinationClient extends AutoCloseable {
  /**
   * How much a sender holds.
   *
   * @param concurrency the limit on runs in flight
   * @param runLength the limit on a run's events
   * @param readAhead how many further events are read, so that sending need not wait for them
   */
  record Limits(int concurrency, int runLength, int readAhead) {}

  Limits limits();

  /** Why this consumer's settings keep it from sending, if they do. */
  default Optional<String> refusal(Subscription subscription) {
    return Optional.empty();
  }

  /**
   * Sends a run of intact events, none of which may arrive without its predecessors.
   *
   * @param traces the {@code traceparent} of each event
   * @param onDoubt run later if a success may have been the response to another request
   * @return a response for each event, up to the first that is not a success
   */
  List<Response> send(Run run, List<Optional<String>> traces, Runnable onDoubt);

  /** Forgets what it has read about the subscription, which may have changed. */
  default void reset() {}

  default void checkIdleConnections() {}

  /** Ends the runs in flight, if closing would let them finish. */
  default void cancel() {}

  @Override
  default void close() {}

  /** A destination for which this consumer lacks the settings. */
  record Forbidden(String reason) implements DestinationClient {
    @Override
    public Limits limits() {
      return new Limits(1, 1, 1);
    }

    @Override
    public Optional<String> refusal(Subscription subscription) {
      return Optional.of(reason);
    }

    @Override
    public List<Response> send(Run run, List<Optional<String>> traces, Runnable onDoubt) {
      return List.of(Response.of(Response.Result.UNREACHABLE, reason));
    }
  }
}
