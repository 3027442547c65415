package dev.inorder.client;

import java.util.List;

/** What became of an {@link Erasure} that {@link ProducerClient} sent. */
public sealed interface EraseResult {
  /**
   * The erasure is committed, and payloads are still stored. Send the request again to follow it.
   *
   * @param seq the seq of the erasure, which is the flow's last event
   * @param heldBy what it waits for
   */
  record Erasing(long seq, List<Hold> heldBy) implements EraseResult {}

  /**
   * The payloads are gone at the producer and at every consumer that it knows. A dry run of such a
   * flow has this result too.
   *
   * @param seq the seq of the erasure
   */
  record Erased(long seq) implements EraseResult {}

  /**
   * A dry run changed nothing. The flow can be erased, or its erasure has not finished.
   *
   * @param events how many of its payloads the producer stores
   * @param bytes the size of those events
   */
  record DryRun(long events, long bytes) implements EraseResult {}

  /**
   * Nothing was written, and sending the same again will not help.
   *
   * @param status the HTTP status; 400 also if the flow ID was too malformed to send
   * @param code such as {@code not_found}, {@code built_in_flow} or {@code forbidden}; empty if the
   *     response was not the producer's
   * @param detail the cause, for people
   */
  record Refused(int status, String code, String detail) implements EraseResult {}

  /**
   * The erasure may or may not be committed. Send the request again later.
   *
   * @param detail what the last attempt ran into
   */
  record Unknown(String detail) implements EraseResult {}

  /**
   * Something that an erasure waits for.
   *
   * @param by {@code relay}, {@code reader}, {@code upgrade} or {@code producer}
   * @param name the reader's name; otherwise empty
   */
  record Hold(String by, String name) {}
}
