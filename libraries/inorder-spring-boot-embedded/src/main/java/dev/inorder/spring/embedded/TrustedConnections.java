package dev.inorder.spring.embedded;

import dev.inorder.client.internal.FastAppend;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.PreferQueryMode;

/**
 * Appends with a {@link PlainAppend} on the connections that may run one and gain from it. A
 * routing data source can give each connection another database and role.
 */
final class TrustedConnections implements FastAppend {
  private static final Duration CHECKED_FOR = Duration.ofMinutes(1);

  /**
   * After so many misses in a row, as at SERIALIZABLE or beside a relay, the attempt only adds a
   * round trip.
   */
  private static final int MISSES = 20;

  /**
   * A denied statement would end the application's transaction. So every role that the login can
   * become with SET ROLE, and that may append, must have the rights of the function's owner.
   */
  private static final String SEQUENCE_IF_TRUSTED =
      """
      SELECT pg_catalog.pg_get_serial_sequence(pg_catalog.format('%I.outbox_log', nspname), 'position')
      FROM pg_catalog.pg_proc AS append JOIN pg_catalog.pg_namespace AS own ON own.oid = pronamespace
      WHERE proname = 'append_validated' AND own.oid = pg_catalog.to_regnamespace(?)
        AND pg_catalog.has_schema_privilege(own.oid, 'USAGE') AND pg_catalog.has_function_privilege(append.oid, 'EXECUTE')
        AND NOT EXISTS (
          SELECT FROM pg_catalog.pg_roles AS other WHERE pg_catalog.pg_has_role(session_user, other.oid, 'MEMBER')
          AND pg_catalog.has_function_privilege(other.oid, append.oid, 'EXECUTE') AND NOT pg_catalog.pg_has_role(other.oid, proowner, 'USAGE'))\
      """;

  private final PlainAppend plain = new PlainAppend();
  private final Map<PGConnection, Check> checks = Collections.synchronizedMap(new WeakHashMap<>());

  /** What is known of one connection, which one thread uses at a time. */
  private static final class Check {
    final long at = System.nanoTime();
    final Optional<String> sequence;
    int attemptsLeft = MISSES;

    Check(Optional<String> sequence) {
      this.sequence = sequence;
    }
  }

  @Override
  public OptionalLong append(Connection connection, Validated event) throws SQLException {
    if (!PlainAppend.covers(event) || !connection.isWrapperFor(PGConnection.class)) {
      return OptionalLong.empty();
    }
    var driver = connection.unwrap(PGConnection.class);
    var check = checks.get(driver);
    if (check == null || System.nanoTime() - check.at > CHECKED_FOR.toNanos()) {
      check =
          new Check(keepsPlans(driver) ? sequenceIfTrusted(connection, event) : Optional.empty());
      checks.put(driver, check);
    }
    if (check.sequence.isEmpty() || check.attemptsLeft == 0) {
      return OptionalLong.empty();
    }
    try {
      var seq = plain.run(connection, event, check.sequence.get());
      check.attemptsLeft = seq.isPresent() ? MISSES : check.attemptsLeft - 1;
      return seq;
    } catch (SQLException e) {
      // The grants may have changed.
      checks.remove(driver);
      throw e;
    }
  }

  /** Planning the statement for each append would cost more than the function does. */
  private static boolean keepsPlans(PGConnection driver) {
    return driver.getPrepareThreshold() != 0
        && driver.getPreferQueryMode() != PreferQueryMode.SIMPLE;
  }

  private static Optional<String> sequenceIfTrusted(Connection connection, Validated event)
      throws SQLException {
    try (var query = connection.prepareStatement(SEQUENCE_IF_TRUSTED)) {
      query.setString(1, event.outbox());
      try (var row = query.executeQuery()) {
        return row.next() ? Optional.ofNullable(row.getString(1)) : Optional.empty();
      }
    }
  }
}
