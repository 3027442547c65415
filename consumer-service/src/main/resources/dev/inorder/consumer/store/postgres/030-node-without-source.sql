-- Added in 0.6. Oldest release that can run on it: 0.5.

ALTER TABLE own_name ADD COLUMN IF NOT EXISTS lacks_source smallint NOT NULL DEFAULT 0;

-- After a dump from 0.5 was restored over an upgraded database, the function may exist, with or without the trigger.
DO $$ BEGIN
  -- Its body is in functions/.
  CREATE FUNCTION subscription_needs_source() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
  REVOKE EXECUTE ON FUNCTION subscription_needs_source FROM PUBLIC;
  EXECUTE format('ALTER FUNCTION subscription_needs_source OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription'::regclass));
EXCEPTION WHEN duplicate_function THEN
  NULL;
END $$;

DO $$ BEGIN
  IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = 'subscription'::regclass AND tgname = 'subscription_needs_source') THEN
    CREATE TRIGGER subscription_needs_source BEFORE INSERT ON subscription
    FOR EACH ROW EXECUTE FUNCTION subscription_needs_source();
  END IF;
END $$;
