package dev.inorder.client;

/** An event is not known to be stored, or will never take effect. */
public final class AdvanceFailedException extends RuntimeException {
  private final AdvanceResult result;

  AdvanceFailedException(AdvanceResult result, String message) {
    super(message);
    this.result = result;
  }

  /** Says what happened, and whether to send the request again. */
  public AdvanceResult result() {
    return result;
  }
}
