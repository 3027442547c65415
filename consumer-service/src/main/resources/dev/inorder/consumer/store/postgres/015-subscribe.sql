-- subscription.declared is now 0 for a definition from HTTP, 1 for one from a file, and 2 if subscribe created it.
-- The bodies of these functions are in functions/. subscribe needs a grant of its own, because a new subscription can
-- read every event, whatever the roles of the others are.
CREATE FUNCTION subscription_covers(kinds text[], kind text) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_check(wanted text, kinds text[], start text) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_audit(action text, wanted text) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscription_create(wanted text, kinds text[], start text) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN END';
CREATE FUNCTION subscribe(subscription text, kinds text[], start text DEFAULT 'beginning') RETURNS text
LANGUAGE plpgsql AS 'BEGIN END';
REVOKE ALL ON FUNCTION subscribe, subscription_create, subscription_audit FROM PUBLIC;

-- They belong to the owner of the older tables, whichever role runs this migration.
DO $$ BEGIN
  EXECUTE format('ALTER FUNCTION subscription_covers OWNER TO %s; ALTER FUNCTION subscription_check OWNER TO %1$s;'
      ' ALTER FUNCTION subscription_audit OWNER TO %1$s; ALTER FUNCTION subscription_create OWNER TO %1$s;'
      ' ALTER FUNCTION subscribe OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
END $$;
