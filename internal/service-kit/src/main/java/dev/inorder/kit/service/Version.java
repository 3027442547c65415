package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The version of this build, which Maven writes into a resource. */
public final class Version {
  /** For example {@code 0.5.0}, or {@code 0.5.0-SNAPSHOT} before that release. */
  public static final String CURRENT = read();

  private Version() {}

  private static String read() {
    try (var in = Version.class.getResourceAsStream("version.txt")) {
      return new String(requireNonNull(in, "version.txt is not in the jar").readAllBytes(), UTF_8)
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException("version.txt cannot be read", e);
    }
  }
}
