-- Does the work of append, which passes the payload's type and text. nulls is 1 if the payload is NULL.
CREATE OR REPLACE FUNCTION append_text(flow_id text, kind text, payload_type regtype, nulls integer, given text, event_id text,
  expected_seq bigint, schema double precision, traceparent text)
RETURNS bigint LANGUAGE plpgsql AS $$
BEGIN
  IF payload_type NOT IN ('text'::regtype, 'varchar'::regtype, 'json'::regtype, 'jsonb'::regtype) THEN
    -- A domain has the category and the output function of its base type.
    IF NOT EXISTS (
      SELECT FROM pg_type WHERE oid = payload_type AND (typcategory = 'S' OR typoutput IN ('json_out'::regproc, 'jsonb_out'::regproc))
    ) THEN
      RETURN append_refuse(400, format('the payload has the type %s; pass text, json or jsonb', payload_type));
    END IF;
  END IF;
  IF getdatabaseencoding() <> 'UTF8' THEN
    RAISE 'append needs a database with the encoding UTF8, not %', getdatabaseencoding() USING ERRCODE = 'feature_not_supported';
  END IF;
  RETURN append_validated(flow_id, kind, canonical_payload(CASE nulls WHEN 0 THEN given END),
    event_id, expected_seq, coalesce(append_schema(nullif(schema, 1)), 1), traceparent, '')::bigint;
END $$;
