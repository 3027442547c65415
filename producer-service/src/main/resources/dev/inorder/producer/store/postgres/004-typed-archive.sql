-- Old, applied events of typed flows, one row each. The body is copied unchanged and the id stays taken.
CREATE TABLE typed_archive (
  position     bigint PRIMARY KEY,
  event_id     text COLLATE "C" NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  seq          bigint NOT NULL,
  committed_at bigint,
  accepted_at  bigint,
  history      text,
  body         text NOT NULL,
  CONSTRAINT typed_archive_event_is_once UNIQUE (event_id),
  CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq)
);

-- The table archive keeps the built-in flows. The view archived shows both.
CREATE VIEW builtin_archived AS
SELECT position, event_id, flow_id, seq, body, CAST(NULL AS text) AS traceparent, CAST(1 AS smallint) AS accepted,
  committed_at, accepted_at
FROM archive;

CREATE VIEW typed_archived AS
SELECT position, event_id, flow_id, seq, body, CAST(NULL AS text) AS traceparent,
  CAST(1 AS smallint) AS accepted, committed_at, accepted_at
FROM typed_archive;

CREATE OR REPLACE VIEW archived AS SELECT * FROM builtin_archived UNION ALL SELECT * FROM typed_archived;

-- For paging through a long flow. The first 16 events of each flow are left out, so short flows write no entries.
-- "+ 0" ties index and paging query to each other: the planner can pair neither with anything else.
CREATE INDEX outbox_page ON outbox (flow_id, (accepted + 0), (seq + 0)) WHERE seq + 0 > 16;

-- The next seq to refill of the flow refill_after; null if that flow is done.
ALTER TABLE consumer_position ADD COLUMN refill_seq bigint;
