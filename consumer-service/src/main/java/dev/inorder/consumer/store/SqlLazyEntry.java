package dev.inorder.consumer.store;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;

/**
 * An inbox entry from a query that leaves out bodies over 4 KiB, so that its result stays small.
 *
 * @param header the entry, with an empty body if that was left out
 */
public record SqlLazyEntry(InboxEntry header) {
  private static final String LOAD =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at, committed_at
      FROM inbox WHERE position = ?1
      UNION ALL SELECT * FROM typed_archived WHERE position = ?1\
      """;

  static SqlLazyEntry read(Row row) {
    var header = InboxTable.entry(row);
    return new SqlLazyEntry(row.flag("voided") ? header.voided() : header);
  }

  /** The entry with its body. */
  public InboxEntry load(Snapshot view) {
    return header.body().isEmpty() ? view.one(LOAD, InboxTable::entry, header.position()) : header;
  }
}
