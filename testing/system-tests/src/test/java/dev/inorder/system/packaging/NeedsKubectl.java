package dev.inorder.system.packaging;

import dev.inorder.system.Needed;

/** kubectl renders the Kubernetes deployment. It contacts no cluster for that. */
final class NeedsKubectl extends Needed {
  NeedsKubectl() {
    super("kubectl");
  }

  @Override
  protected boolean isThere() {
    return succeeds("kubectl", "version", "--client");
  }
}
