-- The canonical form of append's payload, from its type and text. nulls is 1 if the payload is NULL.
CREATE OR REPLACE FUNCTION append_payload(payload_type regtype, nulls integer, given text)
RETURNS text LANGUAGE plpgsql STABLE AS $$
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
  RETURN canonical_payload(CASE nulls WHEN 0 THEN given END);
END $$;
