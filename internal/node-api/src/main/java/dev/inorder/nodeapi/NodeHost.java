package dev.inorder.nodeapi;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;

/**
 * What an application gives to its node.
 *
 * @param file the keys of a node's file, as maps, lists and single values
 * @param login empty if the file has the database's whole URL
 * @param hasPorts false if the node must open no port
 * @param workers wakes a subscription's worker, and returns at once whether there is one
 */
public record NodeHost(
    Map<String, Object> file,
    Optional<Flows> flows,
    Optional<Login> login,
    boolean hasPorts,
    Predicate<String> workers) {
  /**
   * A folder or file of flow types.
   *
   * @param files the contents by path, unless they are on disk
   */
  public record Flows(Path path, Optional<Map<Path, byte[]>> files) {}

  /** The application's way into its database. Both methods run for each new connection. */
  public interface Login {
    /** Returns the driver's current parameters, which the node then completes. */
    Properties parameters() throws SQLException;

    /** Opens a connection that belongs to no pool. */
    Connection open(String hostUrl, Properties parameters) throws SQLException;
  }
}
