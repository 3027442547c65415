package dev.inorder.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.inorder.check.rows.Ledger;
import dev.inorder.event.Kind;
import dev.inorder.storage.FrozenDatabase;
import java.util.ArrayList;
import java.util.List;

/**
 * A row of {@code subscription}.
 *
 * @param starts by database identity, the effect position after which it begins
 * @param isUnchanged whether the audit shows no replay and no change of kinds or name, so that the
 *     cursors tell what was handled
 */
record StoredSubscription(
    String name, long id, List<String> kinds, JsonNode starts, boolean isUnchanged) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The name is compared with {@code replace}, because {@code LIKE} gives {@code _} a meaning. */
  private static final String ALL =
      """
      SELECT name, id, definition, starts, coalesce((
        SELECT entry LIKE '%"act":"create"%' FROM audit
        WHERE (entry LIKE '%"act":"create"%' OR entry LIKE '%"act":"change_kinds"%'
          OR entry LIKE '%"act":"take_over"%')
        AND replace(entry, '"subject":"subscription ' || name || '"', '') <> entry
          OR replace(entry, '"act":"replay","subject":"subscription ' || name || ',', '') <> entry
        ORDER BY position DESC LIMIT 1
      ), false)
      FROM subscription ORDER BY name\
      """;

  static List<StoredSubscription> readAll(FrozenDatabase database) {
    List<StoredSubscription> all = new ArrayList<>();
    if (database.hasColumn("subscription", "id")) {
      Ledger.forEach(
          database.rows(
              ALL,
              row ->
                  new StoredSubscription(
                      row.text(1),
                      row.integer(2),
                      parse(row.text(3)).path("kinds").valueStream().map(JsonNode::asText).toList(),
                      parse(row.text(4)),
                      row.flag(5))),
          all::add);
    }
    return all;
  }

  boolean isReadable() {
    return !kinds.isEmpty() && starts.isObject();
  }

  /** No wildcard matches an erasure or a base. */
  boolean matches(String kind) {
    if (Kind.parse(kind).filter(Kind::isReserved).isPresent()) {
      return kinds.contains(kind);
    }
    return kinds.stream()
        .anyMatch(pattern ->
            pattern.endsWith("*")
                ? kind.startsWith(pattern.substring(0, pattern.length() - 1))
                : kind.equals(pattern));
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }
}
