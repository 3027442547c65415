package dev.inorder.system.workers;

import dev.inorder.kit.service.Version;
import dev.inorder.system.Needed;
import java.nio.file.Files;

/** The packages that bring the node. */
public final class NodePackages extends Needed {
  public NodePackages() {
    super("the node's packages (make packages), and their tools (see CONTRIBUTING.md)");
  }

  @Override
  protected boolean isThere() {
    return Packages.areBuilt()
        && Files.exists(Packages.ARCHIVES.resolve("inorder-node-" + Version.CURRENT + ".tgz"));
  }
}
