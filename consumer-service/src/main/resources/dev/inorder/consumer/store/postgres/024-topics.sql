-- Added in 0.5. Oldest release that can run on it: 0.4.

-- sqlite/021-topics.sql describes this table. It exists already if a dump from 0.4 was restored over an upgraded database.
CREATE TABLE IF NOT EXISTS subscription_topic (
  subscription    bigint  NOT NULL,
  topic           text COLLATE "C" NOT NULL,
  cluster_id      text    NOT NULL,
  topic_id        text    NOT NULL,
  partitions      integer NOT NULL,
  used_partitions integer NOT NULL,
  PRIMARY KEY (subscription, topic),
  CONSTRAINT used_partitions_exist CHECK (used_partitions BETWEEN 1 AND partitions)
);

-- It gets the owner and the grants of the queue, so that a service with a role of its own starts after the upgrade.
DO $$
DECLARE
  granted record;
BEGIN
  EXECUTE format('ALTER TABLE subscription_topic OWNER TO %s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
  FOR granted IN
    SELECT privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role
    FROM pg_class, aclexplode(relacl) WHERE oid = 'subscription_event'::regclass
  LOOP
    EXECUTE format('GRANT %s ON subscription_topic TO %s', granted.privilege_type, granted.role);
  END LOOP;
END $$;
