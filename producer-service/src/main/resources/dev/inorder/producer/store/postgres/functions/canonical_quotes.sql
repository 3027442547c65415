-- The number of quotation marks around the strings of a JSON text.
CREATE OR REPLACE FUNCTION canonical_quotes(json_text text) RETURNS integer LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  IF strpos(json_text, E'\\') > 0 THEN
    json_text := replace(replace(json_text, E'\\\\', ''), E'\\"', '');
  END IF;
  RETURN octet_length(json_text) - octet_length(replace(json_text, '"', ''));
END $$;
