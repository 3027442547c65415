-- The state that an event of a typed flow led to. NULL for the built-in flow, whose states are named after its events.
ALTER TABLE effect ADD COLUMN moved_to TEXT;

-- The definitions. Only the first source's database has any; the other three tables are used in each database.
-- id is random, so a subscription that is created again does not inherit the rows of a deleted one.
-- starts is a JSON object: for each database, by its identity, the effect position after which the subscription begins.
-- declared is 1 if the definition comes from CONSUMER_SUBSCRIPTIONS.
CREATE TABLE subscription (
  name          TEXT    NOT NULL PRIMARY KEY,
  id            INTEGER NOT NULL,
  definition    TEXT    NOT NULL,
  declared      INTEGER NOT NULL,
  starts        TEXT    NOT NULL,
  paused_at     INTEGER,
  paused_reason TEXT,
  down_at       INTEGER,
  down_reason   TEXT
) STRICT;

-- Up to which effect position a subscription's events are queued, and in which incarnation of this database.
CREATE TABLE subscription_feed (
  subscription INTEGER PRIMARY KEY,
  position     INTEGER NOT NULL,
  incarnation  TEXT    NOT NULL
) STRICT;

-- The applied events that a subscription has not handled. position is that of the effect. The first row of each flow
-- is ready, or has failed and waits for retry_at.
CREATE TABLE subscription_event (
  subscription INTEGER NOT NULL,
  flow_id      TEXT    NOT NULL,
  seq          INTEGER NOT NULL,
  position     INTEGER NOT NULL,
  ready        INTEGER NOT NULL,
  attempts     INTEGER NOT NULL DEFAULT 0,
  error        TEXT,
  failed_at    INTEGER,
  retry_at     INTEGER,
  CONSTRAINT subscription_event_is_ready_or_failed CHECK (ready = 0 OR retry_at IS NULL),
  PRIMARY KEY (subscription, flow_id, seq)
) STRICT, WITHOUT ROWID;
CREATE INDEX subscription_event_ready ON subscription_event (subscription, position) WHERE ready = 1;
CREATE INDEX subscription_event_failed ON subscription_event (subscription, retry_at) WHERE retry_at IS NOT NULL;

-- The last event of each flow that a subscription has handled.
CREATE TABLE subscription_cursor (
  subscription INTEGER NOT NULL,
  flow_id      TEXT    NOT NULL,
  seq          INTEGER NOT NULL,
  PRIMARY KEY (subscription, flow_id)
) STRICT, WITHOUT ROWID;

-- Operator actions can name a subscription.
CREATE TABLE new_act (
  position     INTEGER PRIMARY KEY,
  at           INTEGER NOT NULL,
  act          TEXT    NOT NULL CONSTRAINT act_is_a_word CHECK (act IN (
                 'apply', 'support_schema', 'end_schema_support', 'void', 'evict', 'pause', 'resume', 'retry', 'skip')),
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
INSERT INTO new_act SELECT *, NULL FROM act;
DROP TABLE act;
ALTER TABLE new_act RENAME TO act;
CREATE INDEX act_on_flow ON act (flow_id, position) WHERE flow_id IS NOT NULL;
CREATE INDEX act_on_event ON act (position) WHERE event_id IS NOT NULL;
