-- As in the HTTP header, a malformed value is ignored.
CREATE OR REPLACE FUNCTION append_traceparent(header text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN header COLLATE "C" ~ '^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}(-|$)'
    AND header !~ '^ff|^00.{54}|^..-0{32}|^.{36}0{16}' THEN '00' || substr(header, 3, 53) END
$$;
