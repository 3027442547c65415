package dev.inorder.consumer.program;

import dev.inorder.consumer.ApplyEvent;
import dev.inorder.consumer.ApplyLoop;
import dev.inorder.consumer.ChangeFeed;
import dev.inorder.consumer.store.SqlInbox;
import dev.inorder.kit.program.Loop;
import dev.inorder.kit.program.Rest;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sees what other processes do to the same database, by looking: nobody there would tell. What they
 * have taken and left, since they ended, is applied here.
 */
final class OtherProcesses implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(100);

  /** Whoever took an event and lives has applied it by then. */
  private static final Duration LEFT = Duration.ofSeconds(2);

  private static final int FLOWS = 500;

  private final SqlInbox inbox;
  private final FlowTypes types;
  private final ChangeFeed feed;
  private final Optional<ApplyLoop> applying;
  private final InstantSource clock;
  private final Loop loop;
  private final Rest searching = new Rest(LEFT.dividedBy(2));
  private List<String> definitions = List.of();

  OtherProcesses(
      SqlInbox inbox,
      FlowTypes types,
      ChangeFeed feed,
      Optional<ApplyLoop> applying,
      InstantSource clock,
      Consumer<ApplyEvent> events) {
    this.inbox = inbox;
    this.types = types;
    this.feed = feed;
    this.applying = applying;
    this.clock = clock;
    this.loop =
        Loop.start("other processes", this::look, e -> events.accept(new ApplyEvent.LoopFailed(e)));
  }

  @Override
  public void close() {
    loop.close();
  }

  private Duration look() {
    feed.changed();
    applying.ifPresent(apply -> searching.workAfter(() -> takeWhatIsLeft(apply)));
    return LOOK;
  }

  private void takeWhatIsLeft(ApplyLoop apply) {
    apply.received(inbox.leftToApply(clock.instant().minus(LEFT), FLOWS));
    // The instance that registered a definition may have died before it unblocked the flows.
    var current = types.list().stream().map(FlowType::digest).toList();
    if (!current.equals(definitions)) {
      definitions = current;
      apply.lookAgain();
    }
  }
}
