-- sqlite/013-subscriptions.sql describes these columns and tables.
ALTER TABLE effect ADD COLUMN moved_to text;

-- Of several consumers, the one that holds the lease sends a subscription's webhooks.
CREATE TABLE subscription (
  name          text COLLATE "C" NOT NULL PRIMARY KEY,
  id            bigint   NOT NULL,
  definition    text     NOT NULL,
  declared      smallint NOT NULL,
  starts        text     NOT NULL,
  paused_at     bigint,
  paused_reason text,
  down_at       bigint,
  down_reason   text,
  lease_owner   text,
  lease_until   timestamptz
);

-- The last three columns belong to subscription_count_rollbacks.
CREATE TABLE subscription_feed (
  subscription bigint NOT NULL PRIMARY KEY,
  position     bigint NOT NULL,
  incarnation  text   NOT NULL,
  watched      bigint,
  watched_xmax text,
  held_until   bigint
);

-- A later row of a flow can be ready too, if it was queued while a worker held the row before it.
CREATE TABLE subscription_event (
  subscription bigint   NOT NULL,
  seq          bigint   NOT NULL,
  position     bigint   NOT NULL,
  attempts     integer  NOT NULL DEFAULT 0,
  ready        smallint NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  error        text,
  failed_at    bigint,
  retry_at     bigint,
  CONSTRAINT subscription_event_is_ready_or_failed CHECK (ready = 0 OR retry_at IS NULL),
  PRIMARY KEY (subscription, flow_id, seq)
);
CREATE INDEX subscription_event_ready ON subscription_event (subscription, position) WHERE ready = 1;
CREATE INDEX subscription_event_failed ON subscription_event (subscription, retry_at) WHERE retry_at IS NOT NULL;

CREATE TABLE subscription_cursor (
  subscription bigint NOT NULL,
  seq          bigint NOT NULL,
  flow_id      text COLLATE "C" NOT NULL,
  PRIMARY KEY (subscription, flow_id)
) WITH (fillfactor = 80);

ALTER TABLE act
  ADD COLUMN subscription text COLLATE "C",
  DROP CONSTRAINT act_is_a_word,
  ADD CONSTRAINT act_is_a_word CHECK (act IN (
    'apply', 'support_schema', 'end_schema_support', 'void', 'evict', 'pause', 'resume', 'retry', 'skip')),
  DROP CONSTRAINT act_is_on_a_flow_or_a_schema,
  ADD CONSTRAINT act_has_a_subject CHECK (subscription IS NOT NULL OR (flow_id IS NULL) <> (schema IS NULL));
