-- Where this inbox stands in its producer's feed. from_now is NULL until the first page is stored. version rises with
-- every change of the cursor or the parked flows, and reported is the last operator action that the producer knows.
-- The replica that holds the lease fetches, and writes the last four columns for the others to show.
CREATE TABLE upstream (
  one         INTEGER PRIMARY KEY CONSTRAINT upstream_is_one_row CHECK (one = 1),
  from_now    INTEGER,
  cursor      TEXT    NOT NULL DEFAULT '',
  version     INTEGER NOT NULL DEFAULT 0,
  reported    INTEGER NOT NULL DEFAULT 0,
  lease_owner TEXT    NOT NULL DEFAULT '',
  lease_until INTEGER NOT NULL DEFAULT 0,
  lag         INTEGER NOT NULL DEFAULT 0,
  contact_at  INTEGER,
  error       TEXT,
  error_since INTEGER
) STRICT;

INSERT INTO upstream (one) VALUES (1);

-- The flows whose events the cursor passes over. They are fetched by seq, from seq on. tries counts the fetches that
-- did not move the flow.
CREATE TABLE parked (
  flow_id  TEXT    NOT NULL PRIMARY KEY,
  seq      INTEGER NOT NULL,
  event_id TEXT,
  reason   TEXT    NOT NULL,
  since    INTEGER NOT NULL,
  tries    INTEGER NOT NULL,
  retry_at INTEGER NOT NULL
) STRICT;

CREATE INDEX parked_due ON parked (retry_at);

-- The flows that an upstream with `from: now` first met midway. Their events up to seq reach no subscription.
CREATE TABLE flow_start (
  flow_id TEXT    NOT NULL PRIMARY KEY,
  seq     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- An operator can acknowledge the conflict of a parked flow.
CREATE TABLE new_act (
  position     INTEGER PRIMARY KEY,
  at           INTEGER NOT NULL,
  act          TEXT    NOT NULL CONSTRAINT act_is_a_word CHECK (act IN (
    'apply', 'support_schema', 'end_schema_support', 'void', 'evict', 'pause', 'resume', 'retry', 'skip',
    'acknowledge')),
  flow_id      TEXT,
  schema       INTEGER,
  actor        TEXT    NOT NULL,
  reason       TEXT    NOT NULL,
  event_id     TEXT,
  seq          INTEGER,
  digest       TEXT,
  subscription TEXT,
  CONSTRAINT act_has_a_subject CHECK (subscription IS NOT NULL OR (flow_id IS NULL) <> (schema IS NULL))
) STRICT;

INSERT INTO new_act SELECT * FROM act;
DROP TABLE act;
ALTER TABLE new_act RENAME TO act;
CREATE INDEX act_on_flow ON act (flow_id, position) WHERE flow_id IS NOT NULL;
CREATE INDEX act_on_event ON act (position) WHERE event_id IS NOT NULL;

-- The name of the service that first opened this database under a name.
CREATE TABLE own_name (
  one  INTEGER NOT NULL PRIMARY KEY CONSTRAINT own_name_is_one_row CHECK (one = 1),
  name TEXT    NOT NULL
) STRICT;
