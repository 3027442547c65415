package dev.inorder.consumer.subscription.definition;

import static java.util.Collections.frequency;
import static java.util.function.Predicate.not;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeSet;

/**
 * Lets PostgreSQL roles take events. The functions check each subscription's {@code roles}
 * themselves.
 */
public record WorkerRoleStore(Database database, InstantSource clock) {
  private static final String GRANTED = "grant_role";
  private static final String REVOKED = "revoke_role";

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
  private static final String HAS_TAKE =
      "SELECT 1 FROM pg_roles WHERE rolname = ? AND has_function_privilege(oid, CAST(to_regproc('take') AS oid), 'EXECUTE')";
  private static final String REVOKE =
      "SELECT format('REVOKE EXECUTE ON FUNCTION take, fail FROM %I', rolname) FROM pg_roles WHERE rolname = ?";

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
   * Grants the functions that a role lacks.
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

  /**
   * Revokes what {@link #allow} has granted to roles that no subscription in force lists, and
   * grants it again once a file's subscription does. Grants that others have made stay.
   */
  public void followSubscriptions() {
    database.writeReadCommitted(tx -> {
      tx.lock("subscription");
      var granted = AuditTable.subjects(tx, GRANTED);
      if (granted.isEmpty()) {
        return false;
      }
      var revoked = AuditTable.subjects(tx, REVOKED);
      var inForce =
          SubscriptionStore.list(tx, "").stream().filter(not(Removal::hasPaused)).toList();
      for (var role : new TreeSet<>(granted)) {
        var listing =
            inForce.stream().filter(each -> each.definition().roles().contains(role)).toList();
        if (listing.isEmpty() && frequency(granted, role) > frequency(revoked, role)) {
          run(tx, REVOKE, role);
          audit(tx, REVOKED, role);
        } else if (listing.stream().anyMatch(Subscription::isDeclared) && tx.exists(EXISTS, role)) {
          allow(tx, role);
        }
      }
      return true;
    });
  }

  private boolean allow(Transaction tx, String role) {
    // PostgreSQL fails the second of two concurrent grants on one object.
    tx.lock("subscription");
    if (!mayTake(tx, role)) {
      boolean hadTake = tx.exists(HAS_TAKE, role);
      run(tx, GRANTS, role);
      if (!hadTake && tx.exists(HAS_TAKE, role)) {
        audit(tx, GRANTED, role);
      }
    }
    return mayTake(tx, role);
  }

  private static void run(Transaction tx, String statements, String role) {
    for (var statement : tx.list(statements, row -> row.text(1), role)) {
      tx.defer("SELECT set_config('inorder.grant', ?, true)", statement);
      tx.defer(RUN);
    }
  }

  private void audit(Transaction tx, String act, String role) {
    AuditTable.add(tx, clock.instant(), new AuditTable.Entry(act, role, "", ""));
  }

  private static boolean mayTake(Transaction tx, String role) {
    return tx.find(MAY_TAKE, row -> row.flag(1), role)
        .orElseThrow(() ->
            new DatabaseUnusable(
                "a subscription names the role %s, which does not exist; create it, or remove it from roles"
                    .formatted(role)));
  }
}
