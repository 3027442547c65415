-- An integer argument of append. NULL stays NULL, without a call.
CREATE OR REPLACE FUNCTION append_integer(argument text, given double precision, low bigint, high bigint) RETURNS bigint
LANGUAGE plpgsql STRICT AS $$
BEGIN
  IF given <> trunc(given) THEN
    RETURN append_refuse(400, format('%s is %s, but must be an integer', argument, given));
  ELSIF given NOT BETWEEN low AND high THEN
    RETURN append_refuse(400, format('%s is %s, but must be from %s to %s', argument,
      CASE WHEN abs(given) <= 2 ^ 53 THEN given::bigint::text ELSE given::text END, low, high));
  END IF;
  RETURN given;
END $$;
