package dev.inorder.client;

/**
 * A request is not a recent webhook of your subscription. Respond with 401, and do not use its
 * body.
 */
public final class InvalidWebhookException extends Exception {
  InvalidWebhookException(String message) {
    super(message);
  }
}
