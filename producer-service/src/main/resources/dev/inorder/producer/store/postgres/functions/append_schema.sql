-- The argument schema of append as an integer. NULL stays NULL, without a call.
CREATE OR REPLACE FUNCTION append_schema(given double precision) RETURNS integer LANGUAGE plpgsql STRICT AS $$
BEGIN
  IF given <> trunc(given) THEN
    RETURN append_refuse(400, format('schema is %s, but must be an integer', given));
  ELSIF given NOT BETWEEN 1 AND 65535 THEN
    RETURN append_refuse(400, format('schema is %s, but must be from 1 to 65535', given));
  END IF;
  RETURN given;
END $$;
