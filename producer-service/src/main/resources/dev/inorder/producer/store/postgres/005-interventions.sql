-- The events that an operator voided at the consumer. Kept when the consumer is rebuilt, which then skips them again.
CREATE TABLE voided (
  digest  text COLLATE "C" NOT NULL PRIMARY KEY,
  flow_id text COLLATE "C" NOT NULL,
  seq     bigint NOT NULL,
  actor   text   NOT NULL,
  reason  text   NOT NULL,
  -- 0 after the consumer was restored or rebuilt, until it reports the void again.
  known   smallint NOT NULL DEFAULT 1
);
CREATE INDEX voided_of_flow ON voided (flow_id, seq);

-- The outbox rows, by position, in whose place the consumer applied another event. They stay unaccepted.
CREATE TABLE acknowledged (
  position bigint PRIMARY KEY,
  flow_id  text COLLATE "C" NOT NULL,
  seq      bigint NOT NULL,
  CONSTRAINT acknowledged_step_is_once UNIQUE (flow_id, seq)
);

-- What is still to be delivered.
CREATE VIEW unsent AS
SELECT * FROM outbox WHERE accepted = 0 AND position NOT IN (SELECT position FROM acknowledged);

-- The operator's action: redeliver, acknowledge or repair.
ALTER TABLE redelivery ADD COLUMN act text NOT NULL DEFAULT 'redeliver';
