package dev.inorder.relay;

import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Checks the relay's dependencies on request, because an idle relay would not notice an outage. */
final class Probes {
  private static final Duration TIMEOUT = Duration.ofMillis(1_500);

  private final Map<Peer, Runnable> checks;
  private final Map<Peer, CompletableFuture<Void>> running = new EnumMap<>(Peer.class);

  /** Takes one check for each dependency, which throws the cause of a failure. */
  Probes(Map<Peer, Runnable> checks) {
    this.checks = checks;
  }

  /** The first failure, within the timeout however long the checks take. */
  Optional<String> failure() {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    return start().entrySet().stream()
        .flatMap(check ->
            await(check.getValue(), end)
                .map(why -> RelayTelemetry.failure(check.getKey(), why))
                .stream())
        .findFirst();
  }

  /** Concurrent requests share a check, so that each dependency sees one at a time. */
  private synchronized Map<Peer, CompletableFuture<Void>> start() {
    running.values().removeIf(CompletableFuture::isDone);
    checks.forEach((side, check) -> {
      running.computeIfAbsent(
          side, ignored -> CompletableFuture.runAsync(check, Thread::startVirtualThread));
    });
    return new EnumMap<>(running);
  }

  private static Optional<String> await(CompletableFuture<Void> check, long end) {
    try {
      check.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(String.valueOf(check.exceptionNow().getMessage()));
    } catch (TimeoutException e) {
      return Optional.of("no response within %d ms".formatted(TIMEOUT.toMillis()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("the check was interrupted");
    }
  }
}
