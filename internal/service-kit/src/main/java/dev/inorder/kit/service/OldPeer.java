package dev.inorder.kit.service;

/**
 * Another service's messages show that its release lacks a feature that is in use.
 *
 * @param peer its name, such as {@code reader billing}
 */
public record OldPeer(String peer, Feature feature) {
  /** What a peer can lack, and the release that added it. */
  public enum Feature {
    TYPED_EVENTS("0.2", "events with a flow type", "the producer holds them"),
    DELETION("0.3", "erasures and bases", "the producer holds them"),
    DROPPED_TYPES("0.4", "the erasures of a dropped type", "the reader keeps those payloads"),
    REPLICA_TYPES("0.4", "replicas with different types", "each replica fetches only its own"),
    REUSED_SEQS(
        "0.4",
        "detecting reused seqs after a resume",
        "a new event at a deleted seq can be dropped as a duplicate");

    private final String release;
    private final String text;
    private final String consequence;

    Feature(String release, String text, String consequence) {
      this.release = release;
      this.text = text;
      this.consequence = consequence;
    }
  }

  public String warning() {
    return "%s is too old for %s, so %s; upgrade it to release %s or newer"
        .formatted(peer, feature.text, feature.consequence, feature.release);
  }
}
