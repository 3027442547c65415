package dev.inorder.client;

/** An erasure was refused, or is not known to be committed. */
public final class EraseFailedException extends RuntimeException {
  private final EraseResult result;

  EraseFailedException(EraseResult result, String message) {
    super(message);
    this.result = result;
  }

  /** Says what happened, and whether to send the request again. */
  public EraseResult result() {
    return result;
  }
}
