-- sqlite/017-retention.sql describes these tables. is_applied takes the place of a finished flow's row in flow_applied.
CREATE TABLE flow_base (
  seq        bigint  NOT NULL,
  position   bigint  NOT NULL,
  number     bigint  NOT NULL,
  is_applied boolean NOT NULL DEFAULT false,
  flow_id    text COLLATE "C" NOT NULL PRIMARY KEY,
  state      text    NOT NULL,
  history    text
);
CREATE INDEX flow_base_in_feed ON flow_base (number);

CREATE OR REPLACE VIEW flow AS
SELECT flow_id, seq, state, amount, history,
  greatest(0, (SELECT applied FROM flow_applied WHERE flow_id = own.flow_id),
    (SELECT seq FROM flow_base WHERE flow_id = own.flow_id AND is_applied)) AS applied,
  (SELECT applied_at FROM flow_applied WHERE flow_id = own.flow_id) AS applied_at,
  type
FROM flow_state AS own;

CREATE TABLE deletion (
  one             integer NOT NULL PRIMARY KEY CONSTRAINT deletion_is_one_row CHECK (one = 1),
  position        bigint  NOT NULL DEFAULT 0,
  events          bigint  NOT NULL DEFAULT 0,
  started_at_base bigint  NOT NULL DEFAULT 0
);
INSERT INTO deletion (one) VALUES (1);

CREATE TABLE erasure (
  flow_id   text COLLATE "C" NOT NULL PRIMARY KEY,
  seq       bigint   NOT NULL,
  since     bigint   NOT NULL,
  erased_at bigint,
  actor     text,
  reason    text,
  audited   smallint NOT NULL DEFAULT 0
);
CREATE INDEX erasure_pending ON erasure (flow_id) WHERE erased_at IS NULL;
CREATE INDEX erasure_unaudited ON erasure (flow_id) WHERE audited = 0;

ALTER TABLE consumer_position ADD COLUMN deletion smallint NOT NULL DEFAULT 0;

-- Its body is in functions/.
CREATE FUNCTION erase(flow_id text, actor text DEFAULT NULL, reason text DEFAULT NULL, dry_run boolean DEFAULT false)
RETURNS bigint LANGUAGE plpgsql AS 'BEGIN END';
REVOKE ALL ON FUNCTION erase(text, text, text, boolean) FROM PUBLIC;

-- The view flow and the function run as the owner of the older tables, whichever role runs this migration.
DO $$ BEGIN
  EXECUTE format('ALTER TABLE flow_base OWNER TO %s; ALTER TABLE erasure OWNER TO %1$s;'
      ' ALTER FUNCTION erase(text, text, text, boolean) OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'flow_state'::regclass));
END $$;
