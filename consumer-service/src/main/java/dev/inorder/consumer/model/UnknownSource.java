package dev.inorder.consumer.model;

/** Events are not from where those of the inbox are from; the message says what is wrong. */
public final class UnknownSource extends RuntimeException {
  private static final long serialVersionUID = 1;

  public UnknownSource(String message) {
    super(message);
  }
}
