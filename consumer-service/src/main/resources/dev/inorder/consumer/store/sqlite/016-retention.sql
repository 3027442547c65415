-- Where the flow stood when its events and effects up to base_seq were deleted; NULL while none was. base_position is
-- that of the last deleted effect. base_history is NULL if it is the flow's own, or unknown.
ALTER TABLE projection ADD COLUMN base_seq INTEGER;
ALTER TABLE projection ADD COLUMN base_position INTEGER;
ALTER TABLE projection ADD COLUMN base_state TEXT;
ALTER TABLE projection ADD COLUMN base_history TEXT;
CREATE INDEX projection_by_base ON projection (base_position) WHERE base_position IS NOT NULL;

-- The highest effect position that was deleted, how many events were, and how many flows began with a base.
CREATE TABLE deletion (
  one             INTEGER PRIMARY KEY CONSTRAINT deletion_is_one_row CHECK (one = 1),
  position        INTEGER NOT NULL DEFAULT 0,
  events          INTEGER NOT NULL DEFAULT 0,
  started_at_base INTEGER NOT NULL DEFAULT 0
) STRICT;
INSERT INTO deletion (one) VALUES (1);

-- The flows whose event at seq is an erasure. It is applied when the earlier events are gone, which sets erased_at.
CREATE TABLE erasure (
  flow_id   TEXT    NOT NULL PRIMARY KEY,
  seq       INTEGER NOT NULL,
  since     INTEGER NOT NULL,
  erased_at INTEGER
) STRICT, WITHOUT ROWID;
CREATE INDEX erasure_pending ON erasure (flow_id) WHERE erased_at IS NULL;
