-- The key that signs the readers' cursors.
CREATE TABLE feed (
  one        INTEGER PRIMARY KEY CONSTRAINT feed_is_one_row CHECK (one = 1),
  cursor_key TEXT NOT NULL
) STRICT;

INSERT INTO feed (one, cursor_key) VALUES (1, lower(hex(randomblob(16))));

-- Positions are in commit order here, so each is its own number in the feed. PostgreSQL has a table of this name.
CREATE VIEW feed_run AS
SELECT 1 AS first_number, 1 AS first_position, length, '' AS token, '' AS open_spans
FROM (SELECT max(position) AS length FROM outbox) WHERE length IS NOT NULL;

-- The numbers up to start mean the same in this epoch as in the one before it.
CREATE TABLE feed_epoch (
  epoch INTEGER PRIMARY KEY,
  start INTEGER NOT NULL
) STRICT;

-- types is the filter, separated by commas, and empty for all types. The reader began after the number start and has
-- fetched up to fetched. It has applied everything up to proven, except as reader_flow says.
-- ahead says whether its cursor was missing here after the restore that was detected at restored_at.
CREATE TABLE reader (
  name          TEXT    NOT NULL PRIMARY KEY,
  consumer      TEXT    NOT NULL,
  types         TEXT    NOT NULL,
  url           TEXT,
  start         INTEGER NOT NULL,
  fetched       INTEGER NOT NULL,
  proven        INTEGER NOT NULL,
  stalled_flows INTEGER NOT NULL,
  created_at    INTEGER NOT NULL,
  seen_at       INTEGER NOT NULL,
  restored_at   INTEGER,
  ahead         INTEGER NOT NULL DEFAULT 0
) STRICT;

-- The flows that a reader is behind with, as it last reported them. accepted and applied are upper bounds.
CREATE TABLE reader_flow (
  flow_id  TEXT    NOT NULL,
  reader   TEXT    NOT NULL,
  seq      INTEGER NOT NULL,
  accepted INTEGER NOT NULL,
  applied  INTEGER NOT NULL,
  cause    TEXT    NOT NULL,
  reason   TEXT    NOT NULL,
  event_id TEXT,
  detail   TEXT,
  since    INTEGER NOT NULL,
  PRIMARY KEY (flow_id, reader)
) STRICT;

CREATE INDEX reader_flow_of_reader ON reader_flow (reader, since);

-- The events that an operator voided or acknowledged at a reader. Voids outlive the reader, so that a rebuilt one skips
-- the same events.
CREATE TABLE reader_decision (
  flow_id TEXT    NOT NULL,
  reader  TEXT    NOT NULL,
  seq     INTEGER NOT NULL,
  act     TEXT    NOT NULL,
  digest  TEXT    NOT NULL,
  actor   TEXT    NOT NULL,
  reason  TEXT    NOT NULL,
  PRIMARY KEY (flow_id, reader, seq, act)
) STRICT;

-- The name of the service that first opened this database under a name.
CREATE TABLE own_name (
  one  INTEGER NOT NULL PRIMARY KEY CONSTRAINT own_name_is_one_row CHECK (one = 1),
  name TEXT    NOT NULL
) STRICT;
