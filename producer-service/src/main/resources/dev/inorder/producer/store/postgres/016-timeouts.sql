-- When the timeout of the flow's state is due, in milliseconds since 1970. NULL if none is running.
ALTER TABLE flow_state ADD COLUMN due_at bigint;
CREATE INDEX flow_due ON flow_state (due_at) WHERE due_at IS NOT NULL;

CREATE OR REPLACE VIEW flow AS
SELECT flow_id, seq, state, amount, history,
  greatest(0, (SELECT applied FROM flow_applied WHERE flow_id = own.flow_id),
    (SELECT seq FROM flow_base WHERE flow_id = own.flow_id AND is_applied)) AS applied,
  (SELECT applied_at FROM flow_applied WHERE flow_id = own.flow_id) AS applied_at,
  type, due_at
FROM flow_state AS own;

-- Its body is in functions/. It belongs to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION append_untimed(definition text) RETURNS text LANGUAGE sql IMMUTABLE AS 'SELECT NULL::text';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION append_untimed OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;

-- The digest by which libraries know a definition that has timeouts. convert_to is not immutable, but decode is.
ALTER TABLE flow_type ADD COLUMN untimed_digest text GENERATED ALWAYS AS (
  'sha256:' || encode(sha256(decode(replace(append_untimed(definition), E'\\', E'\\\\'), 'escape')), 'hex')
) STORED;
