-- Sorts by UTF-16 code unit where COLLATE "C" sorts by code point: U+E000 to U+FFFF go after U+10FFFF.
CREATE OR REPLACE FUNCTION canonical_sort_key(name text) RETURNS text LANGUAGE plpgsql IMMUTABLE AS $$
BEGIN
  RETURN regexp_replace(replace(name, chr(1114111), chr(1114111) || chr(1)),
    '[' || chr(57344) || '-' || chr(65535) || ']', chr(1114111) || E'\\&', 'g');
END $$;
