package dev.inorder.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;

/** The PostgreSQL schema that holds a service's functions. */
record SchemaName(String value) {
  /** PostgreSQL silently truncates longer names. */
  private static final int BYTES = 63;

  private static final String OFFERS =
      """
      SELECT 1 FROM pg_catalog.pg_proc AS p JOIN pg_catalog.pg_namespace AS n ON n.oid = pronamespace
      WHERE nspname = ?::pg_catalog.name AND proname = ?::pg_catalog.name
      AND pg_catalog.has_function_privilege(p.oid, 'EXECUTE')\
      """;

  SchemaName {
    if (value.isEmpty()
        || value.getBytes(UTF_8).length > BYTES
        || value.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "The schema name \"%s\" must have 1 to %d bytes and no control characters"
              .formatted(value, BYTES));
    }
  }

  /** Puts the name in place of a statement's {@code %s}. */
  String in(String sql) {
    return sql.formatted(quoted());
  }

  String quoted() {
    return '"' + value.replace("\"", "\"\"") + '"';
  }

  /** Whether the role may call a function. A failed call would end the transaction. */
  boolean offers(Connection connection, String function) throws SQLException {
    try (var statement = connection.prepareStatement(OFFERS)) {
      statement.setString(1, value);
      statement.setString(2, function);
      try (var row = statement.executeQuery()) {
        return row.next();
      }
    }
  }

  /** Adds the remedy to an error that comes from a missing schema, function or grant. */
  SQLException explain(SQLException error, String service, String... functions) {
    var qualified = quoted() + "." + String.join(", " + quoted() + ".", functions);
    var remedy =
        switch (String.valueOf(error.getSQLState())) {
          case "3F000", "42883" ->
              "Start a current Inorder %s once on this database with currentSchema=%s, or configure the schema that it uses"
                  .formatted(service, value);
          case "42501" ->
              "Run: GRANT USAGE ON SCHEMA %s TO your_role; GRANT EXECUTE ON FUNCTION %s TO your_role"
                  .formatted(quoted(), qualified);
          default -> null;
        };
    return remedy == null
        ? error
        : new SQLException(SqlErrors.summary(error) + ". " + remedy, error.getSQLState(), error);
  }
}
