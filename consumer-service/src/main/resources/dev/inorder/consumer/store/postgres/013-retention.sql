-- sqlite/016-retention.sql describes these columns and tables.
ALTER TABLE projection
  ADD COLUMN base_seq bigint, ADD COLUMN base_position bigint, ADD COLUMN base_state text, ADD COLUMN base_history text;
CREATE INDEX projection_by_base ON projection (base_position) WHERE base_position IS NOT NULL;

CREATE TABLE deletion (
  one             integer NOT NULL PRIMARY KEY CONSTRAINT deletion_is_one_row CHECK (one = 1),
  position        bigint  NOT NULL DEFAULT 0,
  events          bigint  NOT NULL DEFAULT 0,
  started_at_base bigint  NOT NULL DEFAULT 0
);
INSERT INTO deletion (one) VALUES (1);

CREATE TABLE erasure (
  flow_id   text COLLATE "C" NOT NULL PRIMARY KEY,
  seq       bigint NOT NULL,
  since     bigint NOT NULL,
  erased_at bigint
);
CREATE INDEX erasure_pending ON erasure (flow_id) WHERE erased_at IS NULL;
