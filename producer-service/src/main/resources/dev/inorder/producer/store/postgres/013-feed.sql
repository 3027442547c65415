-- sqlite/016-feed.sql describes the tables that both engines have.
CREATE TABLE feed (
  one        integer NOT NULL PRIMARY KEY CONSTRAINT feed_is_one_row CHECK (one = 1),
  cursor_key text    NOT NULL
);

INSERT INTO feed (one, cursor_key) VALUES (1, gen_random_uuid());

-- Consecutive positions of the outbox and their consecutive numbers in the feed. Rows are written once. token is random,
-- so that a numbering that is repeated after a restore differs from the lost one. open_spans of the last row says which
-- positions may still appear; see OpenSpans.
CREATE TABLE feed_run (
  first_number   bigint PRIMARY KEY,
  first_position bigint NOT NULL CONSTRAINT feed_run_position_is_once UNIQUE,
  length         bigint NOT NULL CONSTRAINT feed_run_has_an_event CHECK (length >= 1),
  token          text   NOT NULL,
  open_spans     text   NOT NULL
);

CREATE TABLE feed_epoch (
  epoch bigint PRIMARY KEY,
  start bigint NOT NULL
);

CREATE TABLE reader (
  name          text COLLATE "C" NOT NULL PRIMARY KEY,
  consumer      text     NOT NULL,
  types         text     NOT NULL,
  url           text,
  start         bigint   NOT NULL,
  fetched       bigint   NOT NULL,
  proven        bigint   NOT NULL,
  stalled_flows bigint   NOT NULL,
  created_at    bigint   NOT NULL,
  seen_at       bigint   NOT NULL,
  restored_at   bigint,
  ahead         smallint NOT NULL DEFAULT 0
) WITH (fillfactor = 50);

CREATE TABLE reader_flow (
  flow_id  text COLLATE "C" NOT NULL,
  reader   text COLLATE "C" NOT NULL,
  seq      bigint NOT NULL,
  accepted bigint NOT NULL,
  applied  bigint NOT NULL,
  cause    text   NOT NULL,
  reason   text   NOT NULL,
  event_id text,
  detail   text,
  since    bigint NOT NULL,
  PRIMARY KEY (flow_id, reader)
);

CREATE INDEX reader_flow_of_reader ON reader_flow (reader, since);

CREATE TABLE reader_decision (
  flow_id text COLLATE "C" NOT NULL,
  reader  text COLLATE "C" NOT NULL,
  seq     bigint NOT NULL,
  act     text COLLATE "C" NOT NULL,
  digest  text   NOT NULL,
  actor   text   NOT NULL,
  reason  text   NOT NULL,
  PRIMARY KEY (flow_id, reader, seq, act)
);

CREATE TABLE own_name (
  one  integer NOT NULL PRIMARY KEY CONSTRAINT own_name_is_one_row CHECK (one = 1),
  name text    NOT NULL
);
