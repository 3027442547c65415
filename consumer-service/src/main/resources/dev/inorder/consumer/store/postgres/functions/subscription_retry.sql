-- Locks the failed event whose backoff ended first and makes it ready, for this transaction to take. It returns the event's
-- position, or NULL if none is due.
CREATE OR REPLACE FUNCTION subscription_retry(own bigint, now_ms bigint) RETURNS bigint LANGUAGE plpgsql AS $$
DECLARE
  due pg_catalog.record;
BEGIN
  SELECT address, position INTO due FROM subscription_head AS head WHERE subscription = own AND retry_at <= now_ms AND NOT is_taken
  ORDER BY retry_at LIMIT 1 FOR UPDATE OF head SKIP LOCKED;
  UPDATE subscription_event SET ready = 1, retry_at = NULL WHERE ctid = due.address;
  RETURN due.position;
END $$;
