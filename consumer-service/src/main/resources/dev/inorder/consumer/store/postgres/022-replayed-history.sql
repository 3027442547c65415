-- Added in 0.5. Oldest release that can run on it: 0.4.

-- sqlite/019-replayed-history.sql describes these columns.
ALTER TABLE subscription_event ADD COLUMN IF NOT EXISTS is_history smallint;
ALTER TABLE subscription_miss ADD COLUMN IF NOT EXISTS is_history smallint NOT NULL DEFAULT 0;

-- After a dump from 0.4 was restored over an upgraded database, the function may exist.
DO $$ BEGIN
  -- Its body is in functions/. Every role may call it, because it shows only what the caller has taken.
  CREATE FUNCTION replay_of(flow_id text, seq bigint, OUT replayed_at timestamptz, OUT is_history boolean)
  LANGUAGE plpgsql AS 'BEGIN END';
  GRANT EXECUTE ON FUNCTION replay_of TO PUBLIC;
  EXECUTE format('ALTER FUNCTION replay_of OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
EXCEPTION WHEN duplicate_function THEN
  NULL;
END $$;
