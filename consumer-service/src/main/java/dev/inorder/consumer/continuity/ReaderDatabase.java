package dev.inorder.consumer.continuity;

import java.util.Optional;

/**
 * What a fetch says about the reader's database.
 *
 * @param instance tells it from its copies
 * @param bookmark a text for the producer to store; empty until the stored one has been checked
 */
public record ReaderDatabase(String instance, Optional<String> bookmark) {
  /**
   * The instance for a node's own producer, with a constant ID. That producer is copied together
   * with the inbox, and would otherwise hold back deletion for an original that never calls it.
   */
  public String ownInstance() {
    return "own" + instance.substring(instance.indexOf('.'));
  }
}
