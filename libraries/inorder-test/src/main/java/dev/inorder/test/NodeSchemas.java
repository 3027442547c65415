package dev.inorder.test;

import static java.util.Objects.requireNonNull;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.nodeapi.PreparedNode.CannotStart;
import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The node's schemas in a database for tests or development. */
record NodeSchemas(PreparedNode node, JdbcTemplate jdbc) {
  /** Every start of a node outdates this comment, and only one in a test sets it again. */
  private static final String MARK = "concat('inorder-test ', xmin)";

  private static final String FIND =
      """
      SELECT nspname FROM pg_namespace JOIN pg_constraint ON connamespace = pg_namespace.oid
      WHERE conname = 'identity_is_one_row' AND (nspname IN (?, ?) OR starts_with(nspname, ? || '_')) ORDER BY 1\
      """;
  private static final String TABLES =
      """
      SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace(?) AND relkind IN ('r', 'p', 'm', 'f') AND NOT relispartition\
      """;

  /** The start time tells a server from its physical copies, and the OIDs change with a reset. */
  private static final String CODE =
      """
      SELECT 'reset-' || left(encode(sha256(convert_to(concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
        current_database(), to_regnamespace(?)::oid, to_regnamespace(?)::oid), 'UTF8')), 'hex'), 10)\
      """;

  /** Runs work on a new connection with the node's login. */
  static <T> T use(PreparedNode node, Function<NodeSchemas, T> work) {
    try (var source = new SingleConnectionDataSource(node.connect(), true)) {
      return work.apply(new NodeSchemas(node, new JdbcTemplate(source)));
    }
  }

  /** Whether no node has run on these schemas, except in tests. */
  boolean belongToTests() {
    return existing().stream()
        .allMatch(schema ->
            exists(
                    "SELECT FROM %s.identity WHERE obj_description(tableoid, 'pg_class') = %s"
                        .formatted(schema, MARK))
                || isUnused(schema));
  }

  private boolean isUnused(String schema) {
    var log = schema.equals(quote(node.outboxSchema())) ? "flow" : "projection";
    return owner(schema).isEmpty() && !exists("SELECT FROM %s.%s LIMIT 1".formatted(schema, log));
  }

  /** Marks the schemas that the node's role owns, and returns them. */
  List<String> mark() {
    var owned =
        existing().stream()
            .filter(schema ->
                exists(
                    "SELECT FROM pg_class WHERE oid = to_regclass(?) AND pg_has_role(relowner, 'USAGE')",
                    schema + ".identity"))
            .toList();
    for (var schema : owned) {
      jdbc.queryForList("SELECT %s FROM %s.identity".formatted(MARK, schema), String.class)
          .forEach(
              mark -> jdbc.execute("COMMENT ON TABLE %s.identity IS '%s'".formatted(schema, mark)));
    }
    return owned;
  }

  /** A confirmation that is valid for one reset of these schemas, and nowhere else. */
  String code() {
    return requireNonNull(
        jdbc.queryForObject(
            CODE, String.class, quote(node.outboxSchema()), quote(node.inboxSchema())));
  }

  String describe() {
    return "the schemas %s of %s"
        .formatted(
            String.join(", ", existing()),
            jdbc.execute((Connection connection) ->
                connection.getMetaData().getURL().replaceFirst("[?].*", "")));
  }

  void drop() {
    var schemas = existing();
    for (var schema : schemas) {
      var foreign = new TreeSet<>(jdbc.query(TABLES, (row, number) -> row.getString(1), schema));
      foreign.removeAll(node.tables());
      if (!foreign.isEmpty() || schema.equals(quote("public"))) {
        throw new CannotStart(
            "Cannot reset Inorder, because it shares the schema %s with the application %s. Give it schemas of its own with inorder.schemas"
                .formatted(schema, foreign));
      }
    }
    if (!schemas.isEmpty()) {
      jdbc.execute(
          "BEGIN; SET LOCAL lock_timeout = '10s'; DROP SCHEMA %s CASCADE; COMMIT"
              .formatted(String.join(", ", schemas)));
    }
  }

  /** The committed events, in the order of their appends. */
  List<ReceivedEvent> events() {
    return jdbc.query(
        """
        SELECT flow_id, seq, event_id, body::json ->> 'kind', (body::json ->> 'schema')::integer, body::json -> 'payload',
          committed_at, traceparent FROM %s.outbox_log ORDER BY position\
        """
            .formatted(quote(node.outboxSchema())),
        (row, number) ->
            new ReceivedEvent(
                node.name(),
                row.getString(1),
                row.getLong(2),
                row.getString(3),
                row.getString(4),
                row.getInt(5),
                row.getString(6),
                Instant.ofEpochMilli(row.getLong(7)),
                row.getString(8),
                1));
  }

  long committed() {
    return requireNonNull(
        jdbc.queryForObject(
            "SELECT coalesce(sum(seq), 0) FROM %s.flow".formatted(quote(node.outboxSchema())),
            Long.class));
  }

  /** Some flows whose last event the node has not applied to its own inbox, if it has one. */
  List<String> unappliedFlows() {
    var own = quote(node.inboxSchema() + "_" + node.name().replace('-', '_'));
    return !exists("SELECT WHERE to_regnamespace(?) IS NOT NULL", own)
        ? List.of()
        : jdbc.query(
            "SELECT flow_id FROM %s.flow LEFT JOIN %s.projection USING (flow_id) WHERE seq > coalesce(last_seq, 0) LIMIT 10"
                .formatted(quote(node.outboxSchema()), own),
            (row, number) -> row.getString(1));
  }

  /** The quoted names, without those of another service whose schemas begin like the inbox. */
  private List<String> existing() {
    var outbox = node.outboxSchema();
    var inbox = node.inboxSchema();
    var found = jdbc.query(FIND, (row, number) -> quote(row.getString(1)), outbox, inbox, inbox);
    var owner =
        found.contains(quote(inbox)) ? owner(quote(inbox)).orElse(node.name()) : node.name();
    return found.stream()
        .filter(schema ->
            schema.equals(quote(outbox))
                || (isReadable(schema) && owner(schema).orElse(owner).equals(owner)))
        .toList();
  }

  private boolean isReadable(String schema) {
    return exists("SELECT WHERE has_schema_privilege(to_regnamespace(?), 'USAGE')", schema);
  }

  private Optional<String> owner(String schema) {
    // This runs before the migrations, which may be the ones that create the table.
    if (!exists("SELECT WHERE to_regclass(?) IS NOT NULL", schema + ".own_name")) {
      return Optional.empty();
    }
    return jdbc
        .query("SELECT name FROM %s.own_name".formatted(schema), (row, number) -> row.getString(1))
        .stream()
        .findFirst();
  }

  private boolean exists(String query, Object... arguments) {
    return !jdbc.queryForList(query, arguments).isEmpty();
  }

  private static String quote(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
