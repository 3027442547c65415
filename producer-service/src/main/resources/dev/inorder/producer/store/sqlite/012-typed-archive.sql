-- Old, applied events of typed flows, one row each. The body is copied unchanged and the id stays taken.
CREATE TABLE typed_archive (
  position     INTEGER PRIMARY KEY,
  event_id     TEXT NOT NULL,
  flow_id      TEXT NOT NULL,
  seq          INTEGER NOT NULL,
  committed_at INTEGER,
  accepted_at  INTEGER,
  history      TEXT,
  body         TEXT NOT NULL,
  CONSTRAINT typed_archive_event_is_once UNIQUE (event_id),
  CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq)
) STRICT;

-- The table archive keeps the built-in flows. The view archived shows both.
-- With equal column types in both parts, SQLite reads typed_archive in index order instead of sorting its bodies.
CREATE VIEW builtin_archived AS
SELECT
  CAST(value ->> 0 AS INTEGER) AS position,
  CAST(value ->> 3 AS TEXT) AS event_id,
  flow_id,
  CAST(value ->> 4 AS INTEGER) AS seq,
  CAST(json_object('event_id', value ->> 3, 'flow_id', flow_id, 'kind', value ->> 5, 'payload', json(value -> 6),
    'schema', value ->> 7, 'seq', value ->> 4) AS TEXT) AS body,
  NULL AS traceparent,
  1 AS accepted,
  CAST(value ->> 1 AS INTEGER) AS committed_at,
  CAST((value ->> 1) + (value ->> 2) AS INTEGER) AS accepted_at
FROM archive, json_each(archive.steps);

CREATE VIEW typed_archived AS
SELECT position, event_id, flow_id, seq, body, NULL AS traceparent,
  1 AS accepted, committed_at, accepted_at
FROM typed_archive;

DROP VIEW archived;
CREATE VIEW archived AS SELECT * FROM builtin_archived UNION ALL SELECT * FROM typed_archived;

-- For paging through a long flow. The first 16 events of each flow are left out, so short flows write no entries.
-- "+ 0" ties index and paging query to each other: the planner can pair neither with anything else.
CREATE INDEX outbox_page ON outbox (flow_id, (accepted + 0), (seq + 0)) WHERE seq + 0 > 16;

-- The next seq to refill of the flow refill_after; null if that flow is done.
ALTER TABLE consumer_position ADD COLUMN refill_seq INTEGER;
