package dev.inorder.nodeapi;

import java.sql.Connection;
import java.util.Set;

/** A node whose settings are valid, and which has not touched its database yet. */
public interface PreparedNode {
  /**
   * The query that tells a database from every other, also from its copies. The result changes with
   * each start of the server. The volatile call is for proxies that send other queries to a
   * standby.
   */
  String FINGERPRINT =
      """
      SELECT pg_catalog.concat(CAST(pg_catalog.date_part('epoch', pg_catalog.pg_postmaster_start_time()) * 1e6 AS bigint), ' ', pg_catalog.current_database())
      WHERE pg_catalog.random() >= 0\
      """;

  String name();

  boolean hasTokens();

  String outboxSchema();

  String inboxSchema();

  /** The names of all tables that the node creates in its schemas. */
  Set<String> tables();

  /**
   * Opens a connection with the node's login.
   *
   * @throws CannotStart if that fails
   */
  Connection connect();

  /**
   * Starts the node.
   *
   * @throws CannotStart if a flow type, a port or the database prevents it
   */
  StartedNode start();

  /** The node cannot start, for a reason that the message gives in full. */
  final class CannotStart extends IllegalStateException {
    public CannotStart(String message) {
      super(message);
    }
  }
}
