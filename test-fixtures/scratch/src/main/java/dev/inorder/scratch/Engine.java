package dev.inorder.scratch;

import java.util.List;

/** The engines that a store has to be the same on. */
public enum Engine {
  SQLITE,
  POSTGRES;

  /**
   * Those that are here: PostgreSQL may not be installed, which is said in one line.
   *
   * @throws IllegalStateException if it is not installed in CI ({@code CI=true}), where nothing is
   *     left out
   */
  public static List<Engine> all() {
    return PostgresServer.isInstalled() ? List.of(values()) : List.of(SQLITE);
  }
}
