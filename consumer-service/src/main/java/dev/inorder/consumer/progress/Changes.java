package dev.inorder.consumer.progress;

import dev.inorder.consumer.model.ChangePage;

/** What changed in the flows here, as one store remembers it. */
public interface Changes {

  /**
   * Reads on behind a position, in one consistent look.
   *
   * @param after the position behind an earlier page; empty for the first of all
   * @param limit how many effects and how many stalls are read at most
   */
  ChangePage read(String after, int limit);
}
