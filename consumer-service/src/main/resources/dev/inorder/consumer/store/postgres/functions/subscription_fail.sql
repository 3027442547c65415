-- Backs off an event if this schema has it. Without may_write it only tells whether it does.
CREATE OR REPLACE FUNCTION subscription_fail(own bigint, flow text, number bigint, why text, origin text, may_write boolean)
RETURNS boolean LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_indexscan = on SET enable_tidscan = on
SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  taker pg_catalog.xid;
BEGIN
  -- A row that was locked and then rewritten has its writer as xmax. A retry was taken alone.
  SELECT CASE WHEN xmax <> '0' AND xmax <> xmin AND retry_at IS NULL THEN xmax END INTO taker FROM subscription_event
  WHERE subscription = own AND flow_id = flow AND seq = number
  AND (origin IS NULL OR (SELECT origin IN (name, source) FROM source WHERE one = 1));
  IF FOUND AND may_write THEN
    IF taker IS NOT NULL THEN
      -- The rest of the batch is not to blame for the rollback. Once its rows are rewritten, they have no taker.
      UPDATE subscription_event SET ready = 1 WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM (
            SELECT ctid, xmax FROM subscription_event WHERE subscription = own AND ready = 1
            AND position >= (SELECT * FROM subscription_lowest(own)) ORDER BY position LIMIT 5000
          ) AS first WHERE xmax = taker))
        AND xmax = taker AND (flow_id, seq) <> (flow, number) FOR UPDATE SKIP LOCKED));
    END IF;
    -- The consumer may have counted the rollback before this call.
    UPDATE subscription_event
    SET attempts = attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer,
      retry_at = subscription_retry_at(attempts + ((error LIKE '%' || subscription_rollback_error()) IS NOT TRUE)::integer),
      ready = 0, error = left(coalesce(why, ''), 2000), failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END
    WHERE subscription = own AND flow_id = flow AND seq = number;
  END IF;
  RETURN FOUND;
END $$;
