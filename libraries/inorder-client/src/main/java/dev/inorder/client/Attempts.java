package dev.inorder.client;

/** What the attempts to send one request have established. */
interface Attempts {
  void responded(int status, String text);

  void failed(Throwable error);

  /** Whether another attempt would not help. */
  boolean isFinal();
}
