package dev.inorder.system.example;

import dev.inorder.system.Needed;
import java.nio.file.Files;

/** The example applications are built outside the reactor. */
final class NeedsExamples extends Needed {
  NeedsExamples() {
    super("the example applications (make examples) and Node.js");
  }

  @Override
  protected boolean isThere() {
    return Files.exists(Shop.jar("order-service"))
        && Files.exists(Shop.jar("stock-service"))
        && Files.exists(Shop.PAYMENTS.resolve("target/main.js"))
        && succeeds("node", "--version");
  }
}
