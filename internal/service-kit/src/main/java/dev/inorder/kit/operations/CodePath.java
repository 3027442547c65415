package dev.inorder.kit.operations;

/** Which of a stage's two implementations has done a piece of work (decision 0060). */
public enum CodePath {
  /** One guarded round trip, which covers only the ordinary case. */
  FAST,
  /** The implementation that covers every case. */
  GENERAL
}
