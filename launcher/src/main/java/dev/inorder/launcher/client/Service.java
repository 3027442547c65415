package dev.inorder.launcher.client;

import java.nio.file.Path;
import java.util.Locale;

/** One of the three programs. */
public enum Service {
  PRODUCER("producer-service"),
  CONSUMER("consumer-service"),
  RELAY("relay-worker");

  private final String module;

  Service(String module) {

    this.module = module;
  }

  /** What it is called in the log. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** What it is built as, and what it is called in compose. */
  public String module() {
    return module;
  }

  /** Its jar in an unpacked package or in a checkout. */
  public Path jar(Path home) {
    var folder =
        Boolean.getBoolean("inorder.packaged") ? home : home.resolve(module).resolve("target");
    return folder.resolve(module + ".jar");
  }

  /** The beginning of the names of its settings. */
  public String prefix() {
    return name() + "_";
  }

  /** The folder of the build, which the system property {@code inorder.home} names. */
  public static Path home() {
    return Path.of(System.getProperty("inorder.home", ".")).toAbsolutePath();
  }
}
