-- The canonical form of a payload (protocol.md, Events), byte for byte as Java writes it.
CREATE OR REPLACE FUNCTION canonical_payload(given text) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  has_nul constant boolean := strpos(given, E'\\u0000') > 0;
  tree pg_catalog.jsonb;
  result pg_catalog.text;
  detail pg_catalog.text;
BEGIN
  IF octet_length(given) > 1048576 THEN
    RETURN append_refuse(400, format('the payload has %s bytes, but may have at most 1048576', octet_length(given)));
  ELSIF has_nul THEN
    -- jsonb cannot hold U+0000. It and U+0001 travel as two characters that sort in the same order.
    given := replace(replace(replace(given, E'\\\\', E'\\u005c'),
      E'\\u0001', E'\\u0001\\u0002'), E'\\u0000', E'\\u0001\\u0001');
  END IF;
  BEGIN
    tree := given::jsonb;
  EXCEPTION WHEN data_exception OR statement_too_complex OR program_limit_exceeded THEN
    GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL;
    -- Other messages quote the payload, and may be in any language.
    RETURN append_refuse(400, 'the payload is not valid JSON: ' || coalesce(
      substring(detail COLLATE "C" FROM '^(Expected .*?), but found'),
      substring(coalesce(nullif(detail, ''), SQLERRM) COLLATE "C" FROM '^(?:The input string|Unicode|Character with|value overflows|stack depth).*'),
      'it has an invalid word, number or escape sequence'));
  END;
  IF jsonb_typeof(tree) IS DISTINCT FROM 'object' THEN
    RETURN append_refuse(400, 'the payload must be a JSON object, but is ' || coalesce('a JSON ' || jsonb_typeof(tree), 'NULL'));
  END IF;
  result := canonical_json(tree, 1, CASE WHEN has_nul THEN 524288 ELSE 262144 END);
  -- jsonb silently keeps only the last of two equal names, and then a string is missing.
  IF canonical_quotes(result) <> canonical_quotes(given) THEN
    RETURN append_refuse(400, format('the payload has the name %s twice in one object', to_json(left(canonical_duplicate(given::json), 64))));
  ELSIF has_nul THEN
    result := replace(replace(replace(replace(result, E'\\\\', chr(1)),
      E'\\u0001\\u0001', E'\\u0000'), E'\\u0001\\u0002', E'\\u0001'), chr(1), E'\\\\');
  END IF;
  RETURN result;
END $$;
