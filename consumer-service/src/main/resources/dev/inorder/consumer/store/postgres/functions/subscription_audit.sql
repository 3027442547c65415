-- Extends the audit chain as AuditTable does. The consumers poll it, and so learn of the change.
CREATE OR REPLACE FUNCTION subscription_audit(action text, wanted text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  added constant pg_catalog.text := format('{"at":"%s","act":"%s","subject":"subscription %s","actor":%s,"reason":""}',
    to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'), action, wanted,
    to_json(pg_get_userbyid(subscription_caller())));
  last pg_catalog.record;
BEGIN
  LOOP
    SELECT position, digest INTO last FROM audit ORDER BY position DESC LIMIT 1;
    INSERT INTO audit (position, entry, digest)
    VALUES (coalesce(last.position, 0) + 1, added, encode(sha256(convert_to(coalesce(last.digest, '') || added, 'UTF8')), 'hex'))
    ON CONFLICT DO NOTHING;
    EXIT WHEN FOUND;
  END LOOP;
END $$;
