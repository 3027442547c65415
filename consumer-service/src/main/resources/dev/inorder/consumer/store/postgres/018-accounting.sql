-- sqlite/017-accounting.sql describes these columns and tables, unless they have a comment here.
ALTER TABLE subscription_feed
  ADD COLUMN kinds text, ADD COLUMN has_work smallint NOT NULL DEFAULT 0, ADD COLUMN acknowledged_to bigint,
  ADD COLUMN subscription_name text, ADD COLUMN named_at bigint, ADD COLUMN upgraded_in text;
UPDATE subscription_feed SET upgraded_in = incarnation;
ALTER TABLE subscription ADD COLUMN created_at bigint;
ALTER TABLE subscription ALTER COLUMN created_at SET DEFAULT CAST(date_part('epoch', now()) * 1000 AS bigint);
ALTER TABLE subscription_event ADD COLUMN replayed_at bigint;
ALTER TABLE upstream ADD COLUMN erasure_cursor text NOT NULL DEFAULT '';

-- The default fills the existing rows without rewriting them.
ALTER TABLE projection ADD COLUMN base_committed_at bigint DEFAULT CAST(date_part('epoch', now()) * 1000 AS bigint);
ALTER TABLE projection ALTER COLUMN base_committed_at DROP DEFAULT;

-- Release 5c62a616 applies events without recording a restore first, so its effects may be newer than the backup. They get
-- this default, while later releases write NULL. The setting marks an import.
ALTER TABLE effect ADD COLUMN may_follow_restore boolean;
ALTER TABLE effect ALTER COLUMN may_follow_restore SET DEFAULT (current_setting('inorder.has_position', true) IS DISTINCT FROM 'on');

CREATE TABLE subscription_kind (
  subscription   bigint   NOT NULL,
  after_position bigint   NOT NULL,
  last_position  bigint   NOT NULL,
  is_absence     smallint NOT NULL,
  kind           text COLLATE "C" NOT NULL,
  PRIMARY KEY (subscription, kind, is_absence, after_position)
);

CREATE TABLE subscription_miss (
  subscription bigint NOT NULL,
  last_seq     bigint NOT NULL,
  first_seq    bigint NOT NULL,
  at           bigint NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  cause        text COLLATE "C" NOT NULL,
  PRIMARY KEY (subscription, flow_id, last_seq)
);

CREATE TABLE subscription_replay (
  subscription bigint   NOT NULL PRIMARY KEY,
  only_flow    text COLLATE "C",
  only_missed  smallint NOT NULL,
  kinds        text     NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  seq          bigint   NOT NULL,
  events       bigint   NOT NULL,
  queued       bigint   NOT NULL
);

CREATE TABLE erased_range (
  flow_id   text COLLATE "C" NOT NULL PRIMARY KEY,
  first_seq bigint NOT NULL,
  last_seq  bigint NOT NULL
);

CREATE TABLE restored_type (
  type        text COLLATE "C" NOT NULL,
  incarnation text COLLATE "C" NOT NULL,
  position    bigint NOT NULL,
  at          bigint NOT NULL,
  PRIMARY KEY (type, incarnation)
);

CREATE TABLE lost_subscription (
  id           bigint NOT NULL PRIMARY KEY,
  position     bigint NOT NULL,
  existed_at   bigint NOT NULL,
  noticed_at   bigint NOT NULL,
  returned_as  bigint,
  returned_at  bigint,
  awaited_name text
);

CREATE TABLE kind_change (
  at bigint NOT NULL PRIMARY KEY
);

CREATE TABLE doubtful_duplicate (
  flow_id text COLLATE "C" NOT NULL PRIMARY KEY,
  seq     bigint NOT NULL,
  at      bigint NOT NULL
);

CREATE TABLE deleted_subscription (
  id bigint NOT NULL PRIMARY KEY
);
-- The trigger also sees what a replica of the previous release deletes. Its body is in functions/.
CREATE FUNCTION subscription_delete() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE TRIGGER subscription_delete AFTER DELETE ON subscription FOR EACH ROW EXECUTE FUNCTION subscription_delete();

-- A running replica of release 5c62a616 needs this statement to go on after a restore into the same database. It must stop
-- instead, because other sources may be newer than the restored subscriptions. Unlike a trigger, a constraint is restored
-- with its table, and its name is the message. The driver's simple query mode inlines the parameter.
ALTER TABLE identity ADD CONSTRAINT upgrade_this_replica_after_a_restore
CHECK (current_query() !~ 'UPDATE identity SET cluster = ([$]1|[^ ]+-[0-9]+-[^ ]+)$');

-- A backup from before the upgrade lacks that constraint, so such a replica can still purge a lost subscription's queue. This
-- table keeps its name and first position until a later release has looked at it.
CREATE TABLE purged_queue (
  subscription      bigint NOT NULL PRIMARY KEY,
  position          bigint NOT NULL,
  named_at          bigint,
  subscription_name text
);
-- Its body is in functions/.
CREATE FUNCTION subscription_purge() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE TRIGGER subscription_purge AFTER DELETE ON subscription_feed FOR EACH ROW EXECUTE FUNCTION subscription_purge();

CREATE TABLE known_source (
  source   text COLLATE "C" NOT NULL PRIMARY KEY,
  identity text NOT NULL
);

-- The kinds that each replica's file gives a subscription, separated by spaces. A running replica renews seen_at.
CREATE TABLE replica_kinds (
  subscription text COLLATE "C" NOT NULL,
  replica      text COLLATE "C" NOT NULL,
  kinds        text   NOT NULL,
  seen_at      bigint NOT NULL,
  has_stopped  boolean NOT NULL DEFAULT false,
  PRIMARY KEY (subscription, replica)
);

-- claims maps each kind that was passed to subscribe to the time when a worker last did so, or to null if a caller that
-- does not renew it has. renewed_at is the time of any worker's last renewal.
ALTER TABLE subscription ADD COLUMN claims jsonb, ADD COLUMN renewed_at bigint;
UPDATE subscription SET claims = (
  SELECT jsonb_object_agg(kind, NULL::bigint) FROM json_array_elements_text(definition::json -> 'kinds') AS kind
) WHERE declared = 2;
-- Its body is in functions/.
CREATE FUNCTION subscription_claim(wanted text, named text[], caller text) RETURNS void LANGUAGE plpgsql AS 'BEGIN END';
-- Clients test this grant before they renew. The function runs with its caller's rights, so the grant permits nothing.
GRANT EXECUTE ON FUNCTION subscription_claim TO PUBLIC;

-- The new tables belong to the owner of the older ones, whichever role runs this migration.
DO $$ BEGIN
  EXECUTE format('ALTER TABLE subscription_kind OWNER TO %s; ALTER TABLE subscription_miss OWNER TO %1$s;'
    ' ALTER TABLE subscription_replay OWNER TO %1$s; ALTER TABLE erased_range OWNER TO %1$s;'
    ' ALTER TABLE restored_type OWNER TO %1$s; ALTER TABLE replica_kinds OWNER TO %1$s;'
    ' ALTER TABLE known_source OWNER TO %1$s; ALTER TABLE kind_change OWNER TO %1$s;'
    ' ALTER TABLE doubtful_duplicate OWNER TO %1$s; ALTER TABLE deleted_subscription OWNER TO %1$s;'
    ' ALTER TABLE lost_subscription OWNER TO %1$s; ALTER TABLE purged_queue OWNER TO %1$s;'
    ' ALTER FUNCTION subscription_purge OWNER TO %1$s;'
    ' ALTER FUNCTION subscription_claim OWNER TO %1$s; ALTER FUNCTION subscription_delete OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
END $$;
