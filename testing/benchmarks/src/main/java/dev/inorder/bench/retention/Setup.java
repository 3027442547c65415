package dev.inorder.bench.retention;

import dev.inorder.fixtures.Engine;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;

/** What a measurement runs with. */
record Setup(Path checkout, Engine engine, double scale, PrintStream out) {
  boolean isPostgres() {
    return engine == Engine.POSTGRES;
  }

  String engineName() {
    return isPostgres() ? "PostgreSQL" : "SQLite";
  }

  /** A size of the full run at this scale, but no less than a minimum. */
  int scaled(int full, int least) {
    return Math.max(least, (int) (full * scale));
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  void print(String format, Object... arguments) {
    out.println("  " + String.format(Locale.ROOT, format, arguments));
  }
}
