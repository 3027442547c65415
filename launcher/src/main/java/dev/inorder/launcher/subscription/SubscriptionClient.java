package dev.inorder.launcher.subscription;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.terminal.Output;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Acts on one subscription, and waits for the results.
 *
 * @param source the only source that an action covers
 * @param consumerGroup a Kafka reader that must catch up before the subscription counts as idle
 */
record SubscriptionClient(
    Server consumer,
    String name,
    Optional<String> source,
    Optional<String> consumerGroup,
    Output output) {
  static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(200);

  /** A pause that ends sooner says nothing of its wait. */
  private static final Duration QUIET = Duration.ofSeconds(1);

  JsonNode status() {
    return consumer.get(path());
  }

  JsonNode statusWithReader() {
    return consumer.get(path().with("consumer_group", consumerGroup));
  }

  JsonNode errors() {
    return consumer.get(path().below("/errors").with("source", source));
  }

  JsonNode post(String action, ObjectNode request) {
    return consumer.post(path().below("/" + action).with("source", source), request).body();
  }

  JsonNode preview(ObjectNode replay) {
    return post("replay", replay.deepCopy().put("dry_run", true));
  }

  /**
   * Waits until a paused subscription is idle, and says on standard error what for. Returns its
   * last status, which lacks {@code idle} if it was resumed.
   */
  JsonNode awaitIdle(Duration timeout) throws InterruptedException {
    long start = System.nanoTime();
    var shown = "";
    var status = statusWithReader();
    while (!status.path("idle").asBoolean(true) && System.nanoTime() - start < timeout.toNanos()) {
      if (System.nanoTime() - start > QUIET.toNanos() && !waitingFor(status).equals(shown)) {
        shown = waitingFor(status);
        output.warn("waiting for " + shown);
      }
      Thread.sleep(System.nanoTime() - start > QUIET.toNanos() ? QUIET : POLL);
      status = statusWithReader();
    }
    return status;
  }

  /** Why a status that {@link #awaitIdle} has returned is not idle. */
  String whyNotIdle(JsonNode status) {
    return status.has("idle")
        ? "subscription %s is paused, but still waits for %s".formatted(name, waitingFor(status))
        : "subscription %s is no longer paused".formatted(name);
  }

  /** The consumer does the work, so the replay goes on if the command is interrupted. */
  JsonNode awaitQueued() throws InterruptedException {
    var status = status();
    while (status.has("to_replay")) {
      output.print(
          List.of(
              "Still to queue: up to %s. The lag is %,d."
                  .formatted(
                      MissText.events(status.path("to_replay")), status.path("lag").asLong())));
      Thread.sleep(PROGRESS_INTERVAL);
      status = status();
    }
    return status;
  }

  private static String waitingFor(JsonNode status) {
    return String.join("; ", status.path("waiting_for").findValuesAsText("detail"));
  }

  private Query path() {
    return SubscriptionsCommand.SUBSCRIPTIONS.item(name);
  }
}
