package dev.inorder.consumer.subscription.definition;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import java.util.List;

/**
 * Lets PostgreSQL roles take events. The functions check each subscription's {@code roles}
 * themselves.
 */
public record WorkerRoleStore(Database database) {
  private static final String EXISTS = "SELECT 1 FROM pg_roles WHERE rolname = ?";
  private static final String MAY_TAKE =
      """
      SELECT has_schema_privilege(oid, current_schema(), 'USAGE')
        AND has_function_privilege(oid, CAST(to_regproc('take') AS oid), 'EXECUTE')
        AND has_function_privilege(oid, CAST(to_regproc('fail') AS oid), 'EXECUTE')
      FROM pg_roles WHERE rolname = ?\
      """;
  private static final String GRANTS =
      """
      SELECT unnest(ARRAY[
        format('GRANT USAGE ON SCHEMA %I TO %I', current_schema(), CAST(?1 AS text)),
        format('GRANT EXECUTE ON FUNCTION take, fail TO %I', CAST(?1 AS text))])\
      """;

  /** Runs a statement from a setting, so that a role's name is never part of a statement here. */
  private static final String RUN = "DO $$ BEGIN EXECUTE current_setting('inorder.grant'); END $$";

  /**
   * Checks the roles of a definition; a misspelt one would leave the events to nobody.
   *
   * @throws InvalidSubscription if one does not exist
   */
  public void requireExisting(Definition definition) {
    var roles = definition.roles();
    for (var role : roles) {
      if (!database.read(view -> view.exists(EXISTS, role))) {
        throw new InvalidSubscription(
            definition.name(),
            "/roles/" + roles.indexOf(role),
            "names the role %s, which does not exist; create it, or remove it from roles"
                .formatted(role));
      }
    }
  }

  /**
   * Grants the functions that a role lacks, and revokes nothing.
   *
   * @throws dev.inorder.kit.database.DatabaseUnusable if that cannot be done
   */
  public void allow(List<String> roles) {
    for (var role : roles) {
      if (!database.writeReadCommitted(tx -> allow(tx, role))) {
        throw new DatabaseUnusable(
            "the role %s may not take events, and the database user may not grant that; grant it USAGE on the schema and EXECUTE on take and fail, or for a node run the script of inorder schema again"
                .formatted(role));
      }
    }
  }

  private static boolean allow(Transaction tx, String role) {
    // PostgreSQL fails the second of two concurrent grants on one object.
    tx.lock("subscription");
    if (!mayTake(tx, role)) {
      for (var grant : tx.list(GRANTS, row -> row.text(1), role)) {
        tx.defer("SELECT set_config('inorder.grant', ?, true)", grant);
        tx.defer(RUN);
      }
    }
    return mayTake(tx, role);
  }

  private static boolean mayTake(Transaction tx, String role) {
    return tx.find(MAY_TAKE, row -> row.flag(1), role)
        .orElseThrow(() ->
            new DatabaseUnusable(
                "a subscription names the role %s, which does not exist; create it, or remove it from roles"
                    .formatted(role)));
  }
}
