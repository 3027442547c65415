-- Apart from 006, because users' views are moved from the tables to the new views in between. The indexes on these
-- columns go with them. No table is rewritten.
ALTER TABLE flow_state DROP COLUMN applied, DROP COLUMN applied_at;
ALTER TABLE outbox_log DROP COLUMN queue;
ALTER TABLE outbox_log
  DROP COLUMN accepted, DROP COLUMN ready_at, DROP COLUMN claim,
  DROP COLUMN attempts, DROP COLUMN failures, DROP COLUMN lost_relays;
