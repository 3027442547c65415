package dev.inorder.consumer.store;

import dev.inorder.storage.Schema;
import java.util.List;
import java.util.Map;

/** The consumer's migrations and SQL functions, for each engine. */
public final class ConsumerSchema {
  /** "INOC" in the header of the file: an Inorder consumer's. */
  private static final int APPLICATION_ID = 0x494E4F43;

  public static final Schema SQLITE =
      new Schema(
          APPLICATION_ID,
          ConsumerSchema.class,
          List.of(
              "sqlite/001-inbox-and-projection.sql",
              "sqlite/002-stall.sql",
              "sqlite/003-times-and-acts.sql",
              "sqlite/004-traceparent.sql",
              "sqlite/005-source.sql",
              "sqlite/006-history.sql",
              "sqlite/007-audit.sql",
              "sqlite/008-archive.sql",
              "sqlite/009-ledgers.sql",
              "sqlite/010-flow-types.sql",
              "sqlite/011-typed-archive.sql",
              "sqlite/012-interventions.sql",
              "sqlite/013-subscriptions.sql",
              "sqlite/014-context.sql",
              "sqlite/015-upstream.sql",
              "sqlite/016-retention.sql",
              "sqlite/017-accounting.sql",
              "sqlite/018-oldest-release.sql",
              "sqlite/019-replayed-history.sql",
              "sqlite/020-replay-control.sql",
              "sqlite/021-topics.sql",
              "sqlite/022-many-failures.sql",
              "sqlite/023-previous-release.sql",
              "sqlite/024-backfills.sql"));

  public static final Schema POSTGRES =
      new Schema(
          APPLICATION_ID,
          ConsumerSchema.class,
          List.of(
              "postgres/001-consumer.sql",
              "postgres/002-flow-types.sql",
              "postgres/003-typed-archive.sql",
              "postgres/004-interventions.sql",
              "postgres/005-narrow-queue.sql",
              "postgres/006-drop-moved-columns.sql",
              "postgres/007-subscriptions.sql",
              "postgres/008-take-and-fail.sql",
              "postgres/009-cheaper-take.sql",
              "postgres/010-functions.sql",
              "postgres/011-context.sql",
              "postgres/012-upstream.sql",
              "postgres/013-retention.sql",
              "postgres/014-workers.sql",
              "postgres/015-subscribe.sql",
              "postgres/016-cheaper-take.sql",
              "postgres/017-positions.sql",
              "postgres/018-accounting.sql",
              "postgres/019-set-based-take.sql",
              "postgres/020-oldest-release.sql",
              "postgres/021-batch-guard.sql",
              "postgres/022-replayed-history.sql",
              "postgres/023-replay-control.sql",
              "postgres/024-topics.sql",
              "postgres/025-many-failures.sql",
              "postgres/026-previous-release.sql",
              "postgres/027-confirmed-take.sql",
              "postgres/028-backfills.sql",
              "postgres/029-no-sampled-payloads.sql"),
          List.of(
              "position_raise",
              "position_refresh",
              "snapshot_require",
              "position_order",
              "inbox_insert",
              "inbox_delete",
              "subscription_now",
              "subscription_retry_at",
              "subscription_rollback_error",
              "subscription_damage",
              "subscription_schemas",
              "subscription_other_schemas",
              "subscription_planned_schemas",
              "subscription_for_workers",
              "subscription_caller",
              "subscription_require_role",
              "subscription_batch_size",
              "subscription_read",
              "subscription_handled",
              "subscription_fail",
              "subscription_retry",
              "subscription_lowest",
              "subscription_take",
              "subscription_peek",
              "subscription_count_rollbacks",
              "subscription_covers",
              "subscription_check",
              "subscription_audit",
              "subscription_create",
              "subscription_claim",
              "subscription_start",
              "subscription_rename",
              "subscription_resembles",
              "check_kinds",
              "subscription_delete",
              "subscription_guard",
              "subscribe",
              "take",
              "take_with_context",
              "done",
              "replay_of",
              "peek",
              "fail"),
          Map.of("inbox_log", List.of("archive", "typed_archive")),
          List.of("subscription"));

  private ConsumerSchema() {}
}
