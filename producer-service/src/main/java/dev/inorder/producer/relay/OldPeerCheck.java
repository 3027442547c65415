package dev.inorder.producer.relay;

import dev.inorder.kit.service.OldPeer;
import dev.inorder.kit.service.OldPeer.Feature;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.ConsumerChanges;
import java.util.function.Consumer;

/** Finds out from a progress update whether a relay or its consumer lacks a feature in use. */
public record OldPeerCheck(
    ProgressStore progress, RestoreDetector recovery, Consumer<OldPeer> found) {
  /** Checks an update that the relay at an address has brought, and that has just been stored. */
  void check(String address, boolean relayKnowsDeletions, ConsumerChanges changes) {
    var relay = "the relay at " + address;
    var consumer = "the consumer of " + relay;
    if (!changes.acceptsTypedEvents() && progress.awaitsCapability()) {
      found.accept(new OldPeer(consumer, Feature.TYPED_EVENTS));
    }
    if (!changes.acceptsDeletions() && progress.defersDeletions()) {
      found.accept(new OldPeer(relayKnowsDeletions ? consumer : relay, Feature.DELETION));
    }
    // Only a relay and a consumer of release 0.4 or newer bring a bookmark.
    if (recovery.epoch().followsResume() && !progress.hasBookmark()) {
      found.accept(new OldPeer(relay + " or its consumer", Feature.REUSED_SEQS));
    }
  }
}
