-- sqlite/015-upstream.sql describes these tables.
CREATE TABLE upstream (
  one         integer NOT NULL PRIMARY KEY CONSTRAINT upstream_is_one_row CHECK (one = 1),
  from_now    smallint,
  cursor      text   NOT NULL DEFAULT '',
  version     bigint NOT NULL DEFAULT 0,
  reported    bigint NOT NULL DEFAULT 0,
  lease_owner text   NOT NULL DEFAULT '',
  lease_until bigint NOT NULL DEFAULT 0,
  lag         bigint NOT NULL DEFAULT 0,
  contact_at  bigint,
  error       text,
  error_since bigint
);

INSERT INTO upstream (one) VALUES (1);

CREATE TABLE parked (
  flow_id  text COLLATE "C" NOT NULL PRIMARY KEY,
  seq      bigint NOT NULL,
  event_id text,
  reason   text   NOT NULL,
  since    bigint NOT NULL,
  tries    bigint NOT NULL,
  retry_at bigint NOT NULL
);

CREATE INDEX parked_due ON parked (retry_at);

CREATE TABLE flow_start (
  flow_id text COLLATE "C" NOT NULL PRIMARY KEY,
  seq     bigint NOT NULL
);

ALTER TABLE act DROP CONSTRAINT act_is_a_word, ADD CONSTRAINT act_is_a_word CHECK (act IN (
  'apply', 'support_schema', 'end_schema_support', 'void', 'evict', 'pause', 'resume', 'retry', 'skip', 'acknowledge'));

CREATE TABLE own_name (
  one  integer NOT NULL PRIMARY KEY CONSTRAINT own_name_is_one_row CHECK (one = 1),
  name text    NOT NULL
);
