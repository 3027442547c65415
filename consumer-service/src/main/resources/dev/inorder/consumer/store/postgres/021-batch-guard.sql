-- Added in 0.5. Oldest release that can run on it: 0.4.

-- After a dump from 0.4 was restored over an upgraded database, the function may exist, with or without the trigger.
DO $$ BEGIN
  -- Its body is in functions/.
  CREATE FUNCTION subscription_guard() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
  REVOKE EXECUTE ON FUNCTION subscription_guard FROM PUBLIC;
  EXECUTE format('ALTER FUNCTION subscription_guard OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_cursor'::regclass));
EXCEPTION WHEN duplicate_function THEN
  NULL;
END $$;

-- take writes a cursor for each flow, so the trigger runs at the commit of every batch whose worker has asked for it.
DO $$ BEGIN
  IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = 'subscription_cursor'::regclass AND tgname = 'subscription_guard') THEN
    CREATE CONSTRAINT TRIGGER subscription_guard AFTER INSERT ON subscription_cursor INITIALLY DEFERRED FOR EACH ROW
    WHEN (current_setting('inorder.guard', true) = 'on') EXECUTE FUNCTION subscription_guard();
  END IF;
END $$;
