package dev.inorder.producer.store;

import dev.inorder.kit.database.Schema;
import java.util.List;

/** What producer.db contains. */
public final class ProducerSchema {
  /** "INOP" in the header of the file: an Inorder producer's. */
  private static final int APPLICATION_ID = 0x494E4F50;

  public static final Schema SQLITE =
      new Schema(
          APPLICATION_ID,
          ProducerSchema.class,
          List.of(
              "sqlite/001-flow-and-outbox.sql",
              "sqlite/002-all-three-ledgers.sql",
              "sqlite/003-longest-first.sql",
              "sqlite/004-traceparent.sql",
              "sqlite/005-epochs.sql",
              "sqlite/006-refill.sql",
              "sqlite/007-history.sql",
              "sqlite/008-audit.sql",
              "sqlite/009-archive.sql",
              "sqlite/010-flow-types.sql",
              "sqlite/011-typed-delivery.sql",
              "sqlite/012-typed-archive.sql",
              "sqlite/013-interventions.sql"));

  public static final Schema POSTGRES =
      new Schema(
          APPLICATION_ID,
          ProducerSchema.class,
          List.of(
              "postgres/001-producer.sql",
              "postgres/002-flow-types.sql",
              "postgres/003-typed-delivery.sql",
              "postgres/004-typed-archive.sql",
              "postgres/005-interventions.sql",
              "postgres/006-narrow-queue.sql",
              "postgres/007-drop-moved-columns.sql",
              "postgres/008-canonical-json.sql",
              "postgres/009-append.sql"));

  private ProducerSchema() {}
}
