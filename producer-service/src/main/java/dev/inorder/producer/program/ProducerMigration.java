package dev.inorder.producer.program;

import dev.inorder.kit.postgres.Transfer;
import dev.inorder.kit.postgres.Transfer.Table;
import dev.inorder.kit.program.Migration;
import dev.inorder.producer.store.ProducerSchema;
import java.util.List;

/** Brings producer.db to a PostgreSQL server. */
final class ProducerMigration {
  /** Those first that others refer to. */
  private static final List<Table> TABLES =
      List.of(
          Table.byText("flow", "flow_id"),
          Table.byNumber("outbox", "position"),
          Table.byText("quarantine", "event_id"),
          Table.byNumber("redelivery", "position"),
          Table.byText("ahead", "flow_id"),
          Table.byText("voided", "digest"),
          Table.byNumber("acknowledged", "position"),
          Table.byText("stall", "flow_id"),
          Table.byText("diverged", "flow_id"),
          Table.byNumber("epoch", "number"),
          Table.byNumber("audit", "position"),
          Table.byText("flow_type", "type"),
          Table.byText("flow_type_event", "kind"),
          Table.archive(),
          Table.byNumber("typed_archive", "position"));

  static final Migration OF_FILES =
      new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES, ProducerMigration::bring);

  private ProducerMigration() {}

  private static void bring(Transfer transfer) {
    TABLES.forEach(transfer::bring);
    transfer.bringRow("consumer_position");
    // Otherwise it would be taken for a copy that somebody put back.
    transfer.takeIncarnation("epoch");
  }
}
