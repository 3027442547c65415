package dev.inorder.spring.internal;

import java.util.Set;

/** The handlers' subscriptions, which the embedded node has declared around its own start. */
public interface Declarations {
  /** Before the application's own lifecycle beans, which may append. */
  int PHASE = Integer.MIN_VALUE / 2;

  /** Declares them all, or throws. It does nothing while the consumer's schema is missing. */
  void declare();

  /** Does the same for those that start now. */
  void declareFromNow();

  /** The kinds and wildcards that the handlers name. */
  Set<String> kinds();
}
