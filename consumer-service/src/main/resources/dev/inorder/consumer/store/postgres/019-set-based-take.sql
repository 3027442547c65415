-- The new column goes last, so that the views on this one stay valid.
CREATE OR REPLACE VIEW subscription_head AS
SELECT subscription, flow_id, seq, position, ready, retry_at, xmax AS taker, xmax <> '0' AND xmax <> xmin AS is_taken,
  ctid AS address
FROM subscription_event AS own WHERE (
  SELECT seq FROM subscription_event WHERE subscription = own.subscription AND flow_id = own.flow_id AND seq < own.seq
  AND seq > coalesce((
    SELECT seq FROM subscription_cursor WHERE subscription = own.subscription AND flow_id = own.flow_id
    ORDER BY seq DESC LIMIT 1), 0)
  ORDER BY seq LIMIT 1
) IS NULL;

-- Their bodies are in functions/. They belong to the owner of take, whichever role runs this migration.
CREATE FUNCTION subscription_other_schemas(must_last boolean) RETURNS name[] LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_planned_schemas() RETURNS name[] LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_retry(own bigint, now_ms bigint) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_lowest(own bigint) RETURNS SETOF bigint LANGUAGE plpgsql AS 'BEGIN END';
-- A running replica needs this one at once. It has its caller's rights, so the grant permits nothing.
GRANT EXECUTE ON FUNCTION subscription_lowest TO PUBLIC;
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION subscription_other_schemas OWNER TO %s; ALTER FUNCTION subscription_planned_schemas OWNER TO %1$s;'
    ' ALTER FUNCTION subscription_retry OWNER TO %1$s; ALTER FUNCTION subscription_lowest OWNER TO %1$s',
    (SELECT proowner::regrole FROM pg_proc WHERE oid = 'subscription_take'::regproc));
END $$;
