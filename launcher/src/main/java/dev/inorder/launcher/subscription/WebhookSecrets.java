package dev.inorder.launcher.subscription;

import java.security.SecureRandom;
import java.util.Base64;

/** Generates the secrets that sign webhooks. */
public final class WebhookSecrets {
  private static final int BYTES = 32;

  private WebhookSecrets() {}

  /** Returns a random secret, written as a subscription file needs it. */
  public static String generate() {
    var key = new byte[BYTES];
    new SecureRandom().nextBytes(key);
    return "whsec_" + Base64.getEncoder().encodeToString(key);
  }
}
