package dev.inorder.consumer.subscription;

import java.util.List;

/** The database roles that take a subscription's events in SQL. */
public interface WorkerRoles {
  /**
   * Checks the roles of a definition; a misspelt one would leave the events to nobody.
   *
   * @throws InvalidSubscription if one does not exist
   */
  void requireExisting(Definition definition);

  /**
   * Grants the functions that a role lacks, and revokes nothing.
   *
   * @throws dev.inorder.kit.database.DatabaseUnusable if that cannot be done
   */
  void allow(List<String> roles);
}
