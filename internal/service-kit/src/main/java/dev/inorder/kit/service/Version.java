package dev.inorder.kit.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;

/** The version of this build, which Maven writes into a resource. */
public final class Version {
  /** For example {@code 0.5.0}, or {@code 0.5.0-SNAPSHOT} before that release. */
  public static final String CURRENT = read();

  /** The request header in which services and commands state their version. */
  public static final String HEADER = "Inorder-Version";

  /** What to do about a service or replica that is more than one release behind. */
  public static final String UPGRADE_STEP =
      "only adjacent releases run together, so stop all services and replicas, and upgrade them and the libraries together";

  private Version() {}

  /** Why a service is refused whose response lacks what the previous release always sends. */
  public static String tooOld(String peer) {
    return "%s is too old for Inorder %s; %s".formatted(peer, CURRENT, UPGRADE_STEP);
  }

  private static String read() {
    try (var in = Version.class.getResourceAsStream("version.txt")) {
      return new String(requireNonNull(in, "version.txt is not in the jar").readAllBytes(), UTF_8)
          .strip();
    } catch (IOException e) {
      throw new UncheckedIOException("version.txt cannot be read", e);
    }
  }
}
