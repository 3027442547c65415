package dev.inorder.consumer.registry;

import static java.util.stream.Collectors.toUnmodifiableSet;

import dev.inorder.event.SourceId;
import dev.inorder.storage.Database;
import dev.inorder.storage.service.AuditTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** The sources that {@code CONSUMER_SOURCES} has ever listed, which the audit log remembers. */
record ListedSourceStore(Database database, InstantSource clock) {
  private static final String LIST = "list_source";

  /** Records the sources that are listed now, and returns those that no longer are. */
  Set<SourceId> declare(List<SourceId> sources) {
    var earlier =
        database.read(view -> AuditTable.subjects(view, LIST)).stream().map(SourceId::new).toList();
    sources.stream()
        .filter(source -> !earlier.contains(source))
        .map(source -> new AuditTable.Entry(LIST, source.value(), "", ""))
        .forEach(entry -> database.write(tx -> AuditTable.add(tx, clock.instant(), entry)));
    return earlier.stream().filter(each -> !sources.contains(each)).collect(toUnmodifiableSet());
  }
}
