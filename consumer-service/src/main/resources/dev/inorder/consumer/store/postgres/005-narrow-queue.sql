-- An event is written once, to inbox_log. Until it is applied it has a narrow row in inbox_pending. The view inbox puts
-- the two together again, with the columns that SQLite's table has.
ALTER TABLE inbox RENAME TO inbox_log;

CREATE TABLE inbox_pending (
  position bigint NOT NULL,
  seq      bigint NOT NULL,
  flow_id  text COLLATE "C" NOT NULL,
  state    text NOT NULL DEFAULT 'pending',
  reason   text,
  CONSTRAINT inbox_pending_has_a_state
    CHECK (state = 'pending' AND reason IS NULL OR state = 'blocked' AND reason IS NOT NULL),
  PRIMARY KEY (flow_id, seq)
);
INSERT INTO inbox_pending SELECT position, seq, flow_id, state, reason FROM inbox_log WHERE state <> 'applied';
CREATE INDEX inbox_pending_blocked ON inbox_pending (flow_id) WHERE state = 'blocked';

-- In place of inbox_page; see 003.
CREATE INDEX inbox_log_page ON inbox_log (flow_id, (position + 0)) WHERE seq + 0 > 16;
CREATE INDEX inbox_pending_page ON inbox_pending (flow_id, state, (position + 0)) WHERE seq + 0 > 16;

-- Scalar subqueries instead of joins: they run only for the columns that a query uses, and always by index.
CREATE VIEW inbox AS
SELECT position, event_id, flow_id, seq, body, traceparent,
  coalesce((SELECT state FROM inbox_pending WHERE flow_id = own.flow_id AND seq = own.seq), 'applied') AS state,
  (SELECT reason FROM inbox_pending WHERE flow_id = own.flow_id AND seq = own.seq) AS reason,
  received_at, voided
FROM inbox_log AS own;

-- The rows of inbox that are not applied, without reading the others.
CREATE VIEW inbox_unapplied AS
SELECT position, (SELECT event_id FROM inbox_log WHERE position = own.position) AS event_id, flow_id, seq,
  (SELECT body FROM inbox_log WHERE position = own.position) AS body, state
FROM inbox_pending AS own;

CREATE OR REPLACE VIEW ledgers AS
SELECT applied + waiting AS accepted, applied
FROM (SELECT coalesce(max(position), 0) AS applied FROM effect) AS done,
  (SELECT count(*) AS waiting FROM inbox_pending) AS left_over;

-- Rows that come from SQLite are inserted through the view.
CREATE FUNCTION inbox_insert() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.position := coalesce(NEW.position, nextval(pg_get_serial_sequence('inbox_log', 'position')));
  INSERT INTO inbox_log (position, event_id, flow_id, seq, body, traceparent, received_at, voided)
  VALUES (NEW.position, NEW.event_id, NEW.flow_id, NEW.seq, NEW.body, NEW.traceparent, NEW.received_at,
    coalesce(NEW.voided, 0));
  IF NEW.state IS DISTINCT FROM 'applied' THEN
    INSERT INTO inbox_pending VALUES (NEW.position, NEW.seq, NEW.flow_id, coalesce(NEW.state, 'pending'), NEW.reason);
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER inbox_insert INSTEAD OF INSERT ON inbox FOR EACH ROW EXECUTE FUNCTION inbox_insert();

-- Like a foreign key with ON DELETE CASCADE, but without a check for every insert.
CREATE FUNCTION inbox_delete() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %I.inbox_pending WHERE (flow_id, seq) IN (SELECT flow_id, seq FROM gone)', TG_TABLE_SCHEMA);
  RETURN NULL;
END $$;
CREATE TRIGGER inbox_delete AFTER DELETE ON inbox_log REFERENCING OLD TABLE AS gone EXECUTE FUNCTION inbox_delete();

-- Leaves space for HOT updates, which write no index entries.
ALTER TABLE projection SET (fillfactor = 80);

-- Effects and stalls get their positions under a lock, so positions are in commit order. Older effects keep their
-- transaction IDs, by which ReleasedCursor translates the progress position that a producer has stored.
ALTER TABLE stall DROP COLUMN transaction;
ALTER TABLE effect ALTER transaction DROP NOT NULL, ALTER transaction DROP DEFAULT;
DROP INDEX effect_by_transaction;
CREATE INDEX effect_by_transaction ON effect (transaction, position) WHERE transaction IS NOT NULL;
