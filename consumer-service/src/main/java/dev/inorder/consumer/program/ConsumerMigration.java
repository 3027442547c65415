package dev.inorder.consumer.program;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.kit.postgres.Transfer;
import dev.inorder.kit.postgres.Transfer.Table;
import dev.inorder.kit.program.Migration;
import java.util.List;

/** Brings consumer.db, and the databases of other sources beside it, to a PostgreSQL server. */
final class ConsumerMigration {
  private static final List<Table> TABLES =
      List.of(
          Table.byNumber("inbox", "position"),
          Table.byText("projection", "flow_id"),
          Table.byNumber("effect", "position"),
          Table.byNumber("schema_support", "schema"),
          Table.byNumber("stall", "position"),
          Table.byNumber("act", "position"),
          Table.byNumber("evicted", "position"),
          Table.byNumber("audit", "position"),
          Table.byText("flow_type", "type"),
          Table.byText("flow_type_event", "kind"),
          Table.byText("projection_data", "flow_id"),
          Table.archive(),
          Table.byNumber("typed_archive", "position"));

  static final Migration OF_FILES =
      new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES, ConsumerMigration::bring);

  private ConsumerMigration() {}

  private static void bring(Transfer transfer) {
    TABLES.forEach(transfer::bring);
    transfer.bringRow("source");
  }
}
