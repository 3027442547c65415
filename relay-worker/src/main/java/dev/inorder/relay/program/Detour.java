package dev.inorder.relay.program;

import dev.inorder.kit.program.Loop;
import dev.inorder.relay.Courier;
import dev.inorder.relay.Outbox;
import dev.inorder.relay.RoadReader;
import dev.inorder.relay.Sides;
import dev.inorder.relay.kafka.TopicInbox;
import dev.inorder.relay.kafka.TopicRoad;
import java.util.random.RandomGenerator;

/**
 * Both ends of a topic: what the relay puts in at one, a loop of its own takes out at the other.
 */
final class Detour implements AutoCloseable {
  private final TopicInbox entry;
  private final TopicRoad exit;
  private final Loop reader;

  /**
   * Starts to take events out.
   *
   * @param courier to the inbox itself
   */
  Detour(
      TopicInbox entry,
      Courier courier,
      Outbox outbox,
      RelayTelemetry telemetry,
      Admission admission) {
    var events = telemetry.listener();
    this.entry = entry;
    this.exit = new TopicRoad(entry.topic(), events);
    var sides = new Sides(RandomGenerator.getDefault(), events);
    var read = new RoadReader(exit, courier, outbox, sides, System::nanoTime);
    // A barred relay must not keep partitions from the relays of the paired consumer.
    this.reader = telemetry.loop("road", admission.guard(read::step, read::abandon));
  }

  /** Takes nothing more out. What was taken is delivered and reported to its end. */
  void stop() {
    exit.stop();
  }

  /** Ends what is being put in. */
  void giveUp() {
    entry.close();
  }

  /** Comes back once the last delivery is over. */
  @Override
  public void close() {
    stop();
    reader.close();
    exit.close();
    giveUp();
  }
}
