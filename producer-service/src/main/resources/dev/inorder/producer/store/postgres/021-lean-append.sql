-- While this table has its row, every event after after_position is unaccepted, and needs no row in outbox_pending.
-- A producer without a relay adds the row, and claims remove it. UnqueuedTable describes the other columns.
CREATE TABLE outbox_unqueued (
  one            integer NOT NULL PRIMARY KEY CONSTRAINT outbox_unqueued_is_one_row CHECK (one = 1),
  after_position bigint  NOT NULL,
  is_closed      boolean NOT NULL DEFAULT false,
  writers_below  xid8
);

CREATE OR REPLACE VIEW outbox AS
SELECT position, event_id, flow_id, seq, body, traceparent,
  CAST(CASE WHEN position > (SELECT after_position FROM outbox_unqueued WHERE one = 1) THEN 0
    ELSE coalesce((SELECT 0 FROM outbox_pending WHERE position = own.position), 1) END AS smallint) AS accepted,
  committed_at,
  CASE WHEN (SELECT 0 FROM outbox_pending WHERE position = own.position) IS NULL THEN coalesce(accepted_at, (
    SELECT CASE WHEN first_position <= own.position THEN accepted_at END FROM outbox_acceptance
    WHERE last_position >= own.position ORDER BY last_position LIMIT 1
  )) END AS accepted_at,
  history,
  CAST(NULL AS bigint) AS ready_at, CAST(NULL AS text) AS claim, CAST(NULL AS integer) AS attempts,
  CAST(NULL AS integer) AS failures, CAST(NULL AS integer) AS lost_relays, CAST(NULL AS text) AS queue
FROM outbox_log AS own;

-- The condition is outside the union, so that PostgreSQL can read both parts in the order of an index.
CREATE OR REPLACE VIEW outbox_unaccepted AS
SELECT position,
  (SELECT event_id FROM outbox_log WHERE position = own.position) AS event_id,
  flow_id, seq,
  (SELECT body FROM outbox_log WHERE position = own.position) AS body,
  (SELECT traceparent FROM outbox_log WHERE position = own.position) AS traceparent,
  CAST(0 AS smallint) AS accepted,
  (SELECT committed_at FROM outbox_log WHERE position = own.position) AS committed_at,
  CAST(NULL AS bigint) AS accepted_at
FROM (
  SELECT position, flow_id, seq, true AS is_queued FROM outbox_pending
  UNION ALL SELECT position, flow_id, seq, false FROM outbox_log
) AS own
WHERE is_queued OR (SELECT true FROM outbox_unqueued WHERE one = 1) AND position > (SELECT after_position FROM outbox_unqueued WHERE one = 1)
  AND (SELECT false FROM outbox_pending WHERE position = own.position) IS NOT FALSE;

-- Their bodies are in functions/. The new objects get the owners of the older ones, whichever role runs this migration.
CREATE FUNCTION outbox_unqueued_after() RETURNS SETOF bigint LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION append_event_id(now_ms bigint) RETURNS text LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION append_general(flow_id text, kind text, payload text, event_id text, expected_seq bigint, schema integer,
  traceparent text, digest text) RETURNS text LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER TABLE outbox_unqueued OWNER TO %s; ALTER FUNCTION outbox_unqueued_after OWNER TO %s;'
    ' ALTER FUNCTION append_event_id OWNER TO %2$s; ALTER FUNCTION append_general OWNER TO %2$s; GRANT SELECT ON outbox_unqueued TO %2$s, %3$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass),
    (SELECT proowner::regrole FROM pg_proc WHERE oid = 'append_validated'::regproc),
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'outbox'::regclass));
END $$;
GRANT EXECUTE ON FUNCTION outbox_unqueued_after TO PUBLIC;
