-- No table changes. This version applies cheaper append functions and canonical_json from functions/.
DO $$ BEGIN
  -- DROP IF EXISTS would print a notice for every new schema.
  IF to_regprocedure('append_payload(regtype, integer, text)') IS NOT NULL THEN
    DROP FUNCTION append_payload(regtype, integer, text);
  END IF;
END $$;

-- Its body is in functions/. It belongs to the owner of the older tables, whichever role runs this migration.
CREATE FUNCTION append_text(flow_id text, kind text, payload_type regtype, nulls integer, given text, event_id text,
  expected_seq bigint, schema double precision, traceparent text) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION append_text OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
