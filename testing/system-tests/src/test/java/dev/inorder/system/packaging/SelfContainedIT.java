package dev.inorder.system.packaging;

import dev.inorder.system.workers.NodePackages;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The archive with a Java runtime of its own, which the pip and npm packages have too. */
@ExtendWith(NodePackages.class)
class SelfContainedIT extends PackageContract {
  @BeforeAll
  static void install(@TempDir Path prefix) throws Exception {
    use(UnpackedPackage.selfContained(prefix));
  }

  /** The archive is built from the checkout itself, which may have uncommitted changes. */
  @Override
  String commitPattern() {
    return super.commitPattern() + "(-dirty)?";
  }
}
