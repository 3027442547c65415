package dev.inorder.system.packaging;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The package that uses the machine's Java. */
class PackageIT extends PackageContract {
  @BeforeAll
  static void install(@TempDir Path prefix) throws Exception {
    use(UnpackedPackage.plain(prefix));
  }
}
