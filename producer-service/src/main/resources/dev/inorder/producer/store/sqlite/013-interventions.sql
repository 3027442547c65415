-- The events that an operator voided at the consumer. Kept when the consumer is rebuilt, which then skips them again.
CREATE TABLE voided (
  digest  TEXT    NOT NULL PRIMARY KEY,
  flow_id TEXT    NOT NULL,
  seq     INTEGER NOT NULL,
  actor   TEXT    NOT NULL,
  reason  TEXT    NOT NULL,
  -- 0 after the consumer was restored or rebuilt, until it reports the void again.
  known   INTEGER NOT NULL DEFAULT 1
) STRICT;
CREATE INDEX voided_of_flow ON voided (flow_id, seq);

-- The outbox rows, by position, in whose place the consumer applied another event. They stay unaccepted.
CREATE TABLE acknowledged (
  position INTEGER PRIMARY KEY,
  flow_id  TEXT    NOT NULL,
  seq      INTEGER NOT NULL,
  CONSTRAINT acknowledged_step_is_once UNIQUE (flow_id, seq)
) STRICT;

-- What is still to be delivered.
CREATE VIEW unsent AS
SELECT * FROM outbox WHERE accepted = 0 AND position NOT IN (SELECT position FROM acknowledged);

-- The operator's action: redeliver, acknowledge or repair.
ALTER TABLE redelivery ADD COLUMN act TEXT NOT NULL DEFAULT 'redeliver';
