package dev.inorder.scratch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reports software that tests need and this machine lacks. */
public final class Prerequisite {
  /** Maven redirects {@code System.err} to a file, but shows what is written here. */
  private static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

  private static final Set<String> REPORTED = ConcurrentHashMap.newKeySet();

  private Prerequisite() {}

  /** Prints one line, or fails with {@code CI=true}, where no test may be skipped. */
  public static void reportMissing(String what) {
    if ("true".equals(System.getenv("CI"))) {
      throw new IllegalStateException("Tests need " + what);
    }
    if (REPORTED.add(what)) {
      CONSOLE.println("Skipping the tests that need " + what);
    }
  }
}
