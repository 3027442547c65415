-- Refuses a definition that DefinitionReader could not read back.
CREATE OR REPLACE FUNCTION subscription_check(wanted text, kinds text[], start text) RETURNS void LANGUAGE plpgsql IMMUTABLE AS $$
DECLARE
  kind pg_catalog.text COLLATE pg_catalog."C";
BEGIN
  IF wanted IS NULL OR wanted !~ '^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$' THEN
    RAISE 'the subscription''s name must be 1 to 64 letters, digits, _ or -, starting with a letter or digit'
    USING ERRCODE = 'invalid_parameter_value';
  ELSIF start NOT IN ('beginning', 'now') THEN
    RAISE 'start must be beginning, now or formerly:NAME' USING ERRCODE = 'invalid_parameter_value';
  ELSIF coalesce(cardinality(kinds), 0) NOT BETWEEN 1 AND 100 THEN
    RAISE 'subscription % would have % kinds, but must have 1 to 100; use prefixes such as order.*',
      quote_literal(wanted), coalesce(cardinality(kinds), 0) USING ERRCODE = 'invalid_parameter_value';
  END IF;
  FOREACH kind IN ARRAY kinds LOOP
    IF kind IS NULL OR length(replace(kind, '@', '')) > 128 OR kind !~ ('^([*]|reserved|confirmed|released'
      || '|[A-Za-z0-9][A-Za-z0-9_-]*[.]([A-Za-z0-9_.-]+|([A-Za-z0-9_.-]*[.])?[*]|@erased))$') THEN
      RAISE 'the kind % must be a kind such as order.paid, a prefix such as order.*, or *', to_json(left(kind, 140))
      USING ERRCODE = 'invalid_parameter_value';
    END IF;
  END LOOP;
END $$;
