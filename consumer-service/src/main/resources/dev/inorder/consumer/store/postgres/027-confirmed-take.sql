-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The function exists if workers have adopted it before the upgrade, or after a dump from 0.5 was restored over this database.
DO $$ BEGIN
  -- Its body is in functions/.
  CREATE FUNCTION done(events double precision) RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
EXCEPTION WHEN duplicate_function THEN
  NULL;
END $$;
-- Every role may call it, because it only changes a setting of the caller's transaction.
GRANT EXECUTE ON FUNCTION done(double precision) TO PUBLIC;
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION done(double precision) OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_cursor'::regclass));
END $$;

-- take writes a cursor for each flow, and names one of them, so the trigger runs once at the commit of every batch.
DROP TRIGGER IF EXISTS subscription_guard ON subscription_cursor;
CREATE CONSTRAINT TRIGGER subscription_guard AFTER INSERT ON subscription_cursor INITIALLY DEFERRED FOR EACH ROW
WHEN (NEW.flow_id = current_setting('inorder.guarded_flow', true)) EXECUTE FUNCTION subscription_guard();
