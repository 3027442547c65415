-- Where a flow stood when its events up to seq were deleted. position and number are those that the last of them had in
-- the outbox and the feed; a built-in flow's number is 0. history is NULL if it is the flow's own, or unknown.
CREATE TABLE flow_base (
  flow_id  TEXT    NOT NULL PRIMARY KEY,
  seq      INTEGER NOT NULL,
  position INTEGER NOT NULL,
  number   INTEGER NOT NULL,
  state    TEXT    NOT NULL,
  history  TEXT
) STRICT, WITHOUT ROWID;
CREATE INDEX flow_base_in_feed ON flow_base (number);

-- The highest position that was deleted, and how many events were. Only a consumer starts flows at their base.
CREATE TABLE deletion (
  one             INTEGER PRIMARY KEY CONSTRAINT deletion_is_one_row CHECK (one = 1),
  position        INTEGER NOT NULL DEFAULT 0,
  events          INTEGER NOT NULL DEFAULT 0,
  started_at_base INTEGER NOT NULL DEFAULT 0
) STRICT;
INSERT INTO deletion (one) VALUES (1);

-- The flows whose event at seq is an erasure. erased_at is set once the earlier events are gone. actor and reason are
-- NULL if resume recovered the event, and audited is 0 until the audit log has them.
CREATE TABLE erasure (
  flow_id   TEXT    NOT NULL PRIMARY KEY,
  seq       INTEGER NOT NULL,
  since     INTEGER NOT NULL,
  erased_at INTEGER,
  actor     TEXT,
  reason    TEXT,
  audited   INTEGER NOT NULL DEFAULT 0
) STRICT, WITHOUT ROWID;
CREATE INDEX erasure_pending ON erasure (flow_id) WHERE erased_at IS NULL;
CREATE INDEX erasure_unaudited ON erasure (flow_id) WHERE audited = 0;

-- Whether the relay and its consumer last announced the capability deletion.
ALTER TABLE consumer_position ADD COLUMN deletion INTEGER NOT NULL DEFAULT 0;

-- A condition on an aggregate would make SQLite read the whole outbox.
DROP VIEW feed_run;
CREATE VIEW feed_run AS
SELECT 1 AS first_number, 1 AS first_position, position AS length, '' AS token, '' AS open_spans
FROM outbox WHERE position = (SELECT max(position) FROM outbox);
