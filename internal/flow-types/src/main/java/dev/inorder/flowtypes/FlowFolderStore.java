package dev.inorder.flowtypes;

import dev.inorder.flowtypes.FlowFiles.DefinitionRefused;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.types.FlowType;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Notices that a flow type's file has left the producer's folder. The audit log has the types of
 * each folder that the producer has started with, so a folder that is listed there is a rollback.
 */
public record FlowFolderStore(Database database, InstantSource clock) {
  private static final String DECLARE = "declare_flow_types";

  /**
   * Records the folder's types, and deletes those that it no longer has.
   *
   * @throws DefinitionRefused if one of those has events
   */
  public void declare(List<FlowFile> files) {
    Set<String> names = new TreeSet<>();
    files.forEach(file -> file.type().or(file::unmerged).map(FlowType::name).ifPresent(names::add));
    database.writeReadCommitted(tx -> declare(tx, names));
  }

  private boolean declare(Transaction tx, Set<String> names) {
    var earlier = AuditTable.subjects(tx, DECLARE);
    var subject = String.join(" ", names);
    var latest = earlier.isEmpty() ? List.<String>of() : List.of(earlier.getLast().split(" "));
    if (!earlier.contains(subject)) {
      var table = new FlowTypeTable();
      latest.stream()
          .filter(name -> !names.contains(name))
          .forEach(name -> table.find(tx, Optional.of(name)).ifPresent(type -> delete(tx, type)));
    } else if (latest.containsAll(names)) {
      return false;
    }
    audit(tx, DECLARE, subject);
    return true;
  }

  private void delete(Transaction tx, FlowType type) {
    FlowTypeTable.lock(tx, type);
    if (FlowTypeTable.isUsed(tx, type)) {
      throw new DefinitionRefused(
          "flow type %s has events, so its file cannot be removed from the flows folder; put it back, there or in a subfolder, and stop appending its events"
              .formatted(type.name()));
    }
    if (FlowTypeTable.delete(tx, type)) {
      audit(tx, "delete_flow_type", "flow type " + type.name());
    }
  }

  private void audit(Transaction tx, String act, String subject) {
    AuditTable.add(tx, clock.instant(), new AuditTable.Entry(act, subject, "", ""));
  }
}
