-- Old, applied events of typed flows, one row each. The body is copied unchanged and the id stays taken.
CREATE TABLE typed_archive (
  position     bigint PRIMARY KEY,
  event_id     text COLLATE "C" NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  seq          bigint NOT NULL,
  received_at  bigint,
  body         text NOT NULL,
  CONSTRAINT typed_archive_event_is_once UNIQUE (event_id),
  CONSTRAINT typed_archive_step_is_once UNIQUE (flow_id, seq)
);

-- The table archive keeps the built-in flows. The view archived shows both.
CREATE VIEW builtin_archived AS
SELECT position, event_id, flow_id, seq, body, CAST(NULL AS text) AS traceparent, 'applied' AS state,
  CAST(NULL AS text) AS reason, received_at
FROM archive;

CREATE VIEW typed_archived AS
SELECT position, event_id, flow_id, seq, body, CAST(NULL AS text) AS traceparent,
  'applied' AS state, CAST(NULL AS text) AS reason, received_at
FROM typed_archive;

CREATE OR REPLACE VIEW archived AS SELECT * FROM builtin_archived UNION ALL SELECT * FROM typed_archived;

-- For paging through a long flow. The first 16 events of each flow are left out, so short flows write no entries.
-- "+ 0" ties index and paging query to each other: the planner can pair neither with anything else.
CREATE INDEX inbox_page ON inbox (flow_id, state, (position + 0)) WHERE seq + 0 > 16;
CREATE INDEX typed_archive_page ON typed_archive (flow_id, (position + 0)) WHERE seq + 0 > 16;
