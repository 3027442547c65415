-- When the producer committed the event, in milliseconds since 1970; NULL if that did not come with it.
ALTER TABLE inbox ADD COLUMN committed_at INTEGER;

-- A subscription may handle an event after it was archived, so both archives keep its context. In archive, it follows
-- the other elements of a step.
ALTER TABLE typed_archive ADD COLUMN traceparent TEXT;
ALTER TABLE typed_archive ADD COLUMN committed_at INTEGER;

DROP VIEW archived;
DROP VIEW builtin_archived;
DROP VIEW typed_archived;

CREATE VIEW builtin_archived AS
SELECT
  CAST(value ->> 0 AS INTEGER) AS position,
  CAST(value ->> 2 AS TEXT) AS event_id,
  flow_id,
  CAST(value ->> 3 AS INTEGER) AS seq,
  CAST(json_object('event_id', value ->> 2, 'flow_id', flow_id, 'kind', value ->> 4, 'payload', json(value -> 5),
    'schema', value ->> 6, 'seq', value ->> 3) AS TEXT) AS body,
  CAST(value ->> 7 AS TEXT) AS traceparent,
  'applied' AS state,
  NULL AS reason,
  CAST(value ->> 1 AS INTEGER) AS received_at,
  CAST(value ->> 8 AS INTEGER) AS committed_at
FROM archive, json_each(archive.steps);

CREATE VIEW typed_archived AS
SELECT position, event_id, flow_id, seq, body, traceparent, 'applied' AS state, NULL AS reason, received_at, committed_at
FROM typed_archive;

-- SQLite expands the * in a user's view whenever it is read, so this view keeps its number of columns.
CREATE VIEW archived AS
SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at FROM builtin_archived
UNION ALL
SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at FROM typed_archived;

-- The name of the upstream whose events are here. Handlers see it in place of the source's ID.
ALTER TABLE source ADD COLUMN name TEXT;

-- In the first database, the names of the sources that have a database beside it.
CREATE TABLE named_source (
  name TEXT NOT NULL PRIMARY KEY
) STRICT;
