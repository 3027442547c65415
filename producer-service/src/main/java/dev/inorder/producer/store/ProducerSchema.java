package dev.inorder.producer.store;

import dev.inorder.storage.Schema;
import java.util.List;
import java.util.Map;

/** The producer's migrations and SQL functions, for each engine. */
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
              "sqlite/013-interventions.sql",
              "sqlite/014-pairing.sql",
              "sqlite/015-unhandled.sql",
              "sqlite/016-feed.sql",
              "sqlite/017-retention.sql",
              "sqlite/018-timeouts.sql",
              "sqlite/019-reader-copies.sql",
              "sqlite/020-oldest-release.sql",
              "sqlite/021-no-holds.sql"));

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
              "postgres/009-append.sql",
              "postgres/010-functions.sql",
              "postgres/011-pairing.sql",
              "postgres/012-unhandled.sql",
              "postgres/013-feed.sql",
              "postgres/014-retention.sql",
              "postgres/015-numbers.sql",
              "postgres/016-timeouts.sql",
              "postgres/017-cheaper-append.sql",
              "postgres/018-live-upgrade.sql",
              "postgres/019-positions.sql",
              "postgres/020-reader-copies.sql",
              "postgres/021-lean-append.sql",
              "postgres/022-read-flow.sql",
              "postgres/023-oldest-release.sql",
              "postgres/024-no-holds.sql",
              "postgres/025-rewritten-tables.sql",
              "postgres/026-no-sampled-payloads.sql",
              "postgres/027-timelines.sql"),
          List.of(
              "flow_insert",
              "outbox_insert",
              "outbox_delete",
              "dispatch_wake",
              "epoch_stamp",
              "epoch_home",
              "epoch_timeline",
              "epoch_is_unbroken",
              "snapshot_require",
              "append_refuse",
              "canonical_sort_key",
              "canonical_json",
              "canonical_duplicate",
              "canonical_quotes",
              "canonical_payload",
              "append_rules",
              "append_untimed",
              "append_check",
              "append_traceparent",
              "append_find",
              "append_next_state",
              "append_history",
              "append_refuse_step",
              "append_refuse_conflict",
              "append_schema",
              "position_raise",
              "position_refresh",
              "append_sequence",
              "append_position",
              "append_event_id",
              "outbox_unqueued_after",
              "append_general",
              "append_validated",
              "append_text",
              "append",
              "erase",
              "read_flow",
              "read_events"),
          Map.of("outbox_log", List.of("archive", "typed_archive", "late_mark")),
          List.of("flow_type"));

  private ProducerSchema() {}
}
