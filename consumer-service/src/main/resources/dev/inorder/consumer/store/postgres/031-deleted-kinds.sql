-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The kinds of which retention has deleted events. After a dump from 0.5 was restored over an upgraded database, the table may exist.
CREATE TABLE IF NOT EXISTS deleted_kind (kind text COLLATE "C" NOT NULL PRIMARY KEY);

-- It gets the owner and the grants of the queue, so that a service with a role of its own starts after the upgrade.
DO $$
DECLARE
  granted record;
BEGIN
  EXECUTE format('ALTER TABLE deleted_kind OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
  FOR granted IN
    SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role
    FROM pg_class, aclexplode(relacl) WHERE oid = 'subscription_event'::regclass
  LOOP
    EXECUTE format('GRANT %s ON deleted_kind TO %s', granted.privilege_type, granted.role);
  END LOOP;
END $$;
