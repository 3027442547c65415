package dev.inorder.check;

import dev.inorder.check.rows.Ledger;
import dev.inorder.event.Digest;
import dev.inorder.event.Kind;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.types.FlowType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The flow types of one database, by which its events are judged. */
record StoredTypes(Map<String, FlowType> byName) {
  private static final String ALL = "SELECT type, digest, definition FROM flow_type";

  private record TypeRow(String name, String digest, String definition) {}

  static StoredTypes read(FrozenDatabase database, Report report) {
    var types = new StoredTypes(new HashMap<>());
    if (database.hasColumn("flow_type", "type")) {
      Ledger.forEach(
          database.rows(ALL, row -> new TypeRow(row.text(1), row.text(2), row.text(3))),
          row -> types.add(row, database.name(), report));
    }
    return types;
  }

  private void add(TypeRow row, String database, Report report) {
    if (Digest.of(row.definition).value().equals(row.digest)) {
      byName.put(row.name, FlowType.ofStored(row.definition));
    } else {
      report.add(
          Fault.Kind.OTHER_BODY,
          database,
          "the definition of flow type " + row.name + " does not match its digest");
    }
  }

  Optional<FlowType> of(Kind kind) {
    return FlowType.named(kind.type(), name -> Optional.ofNullable(byName.get(name)));
  }
}
