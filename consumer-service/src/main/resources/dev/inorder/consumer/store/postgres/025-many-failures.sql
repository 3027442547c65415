-- Added in 0.5. Oldest release that can run on it: 0.4.

-- sqlite/022-many-failures.sql describes these.
ALTER TABLE subscription_event ADD COLUMN IF NOT EXISTS first_failed_at bigint;
CREATE INDEX IF NOT EXISTS subscription_event_failed_flow ON subscription_event (subscription, (flow_id || '')) WHERE retry_at IS NOT NULL;
CREATE INDEX IF NOT EXISTS subscription_event_failed_oldest ON subscription_event (subscription, position) WHERE retry_at IS NOT NULL;
ALTER TABLE subscription_feed ADD COLUMN IF NOT EXISTS queued bigint NOT NULL DEFAULT 0;

CREATE TABLE IF NOT EXISTS subscription_acknowledged (
  subscription bigint NOT NULL,
  last_seq     bigint NOT NULL,
  first_seq    bigint NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  is_replayed  smallint NOT NULL DEFAULT 0,
  PRIMARY KEY (subscription, flow_id, last_seq)
);

-- It gets the owner and the grants of the queue, so that a service with a role of its own starts after the upgrade.
DO $$
DECLARE
  granted record;
BEGIN
  EXECUTE format('ALTER TABLE subscription_acknowledged OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
  FOR granted IN
    SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role
    FROM pg_class, aclexplode(relacl) WHERE oid = 'subscription_event'::regclass
  LOOP
    EXECUTE format('GRANT %s ON subscription_acknowledged TO %s', granted.privilege_type, granted.role);
  END LOOP;
END $$;
