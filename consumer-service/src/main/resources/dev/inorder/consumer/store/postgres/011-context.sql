-- sqlite/014-context.sql describes these columns and tables.
ALTER TABLE inbox_log ADD COLUMN committed_at bigint;
ALTER TABLE archive ADD COLUMN traceparent text, ADD COLUMN committed_at bigint;
ALTER TABLE typed_archive ADD COLUMN traceparent text, ADD COLUMN committed_at bigint;

-- New columns go last, so that the views on these stay valid.
CREATE OR REPLACE VIEW inbox AS
SELECT position, event_id, flow_id, seq, body, traceparent,
  coalesce((SELECT state FROM inbox_pending WHERE flow_id = own.flow_id AND seq = own.seq), 'applied') AS state,
  (SELECT reason FROM inbox_pending WHERE flow_id = own.flow_id AND seq = own.seq) AS reason,
  received_at, voided, committed_at
FROM inbox_log AS own;

CREATE OR REPLACE VIEW builtin_archived AS
SELECT position, event_id, flow_id, seq, body, traceparent, 'applied' AS state, CAST(NULL AS text) AS reason,
  received_at, committed_at
FROM archive;

CREATE OR REPLACE VIEW typed_archived AS
SELECT position, event_id, flow_id, seq, body, traceparent, 'applied' AS state, CAST(NULL AS text) AS reason,
  received_at, committed_at
FROM typed_archive;

ALTER TABLE source ADD COLUMN name text;

CREATE TABLE named_source (
  name text COLLATE "C" NOT NULL PRIMARY KEY
);

-- Its body is in functions/. Every role may call it, and fails unless it may execute take.
CREATE FUNCTION take_with_context(subscription text, max_events integer DEFAULT 100)
RETURNS TABLE (source text, flow_id text, seq bigint, event_id text, kind text, schema integer, payload json,
  committed_at timestamptz, traceparent text, attempt integer)
LANGUAGE plpgsql AS 'BEGIN END';
GRANT EXECUTE ON FUNCTION take_with_context TO PUBLIC;

-- take runs as the owner of the older tables, whichever role runs this migration.
DO $$ BEGIN
  EXECUTE format('ALTER TABLE named_source OWNER TO %s; ALTER FUNCTION take_with_context OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
END $$;
