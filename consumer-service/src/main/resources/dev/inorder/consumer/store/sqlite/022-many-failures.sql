-- Added in 0.5. Oldest release that can run on it: 0.4.

-- When the first attempt failed. It counts only while attempts is above 0, and release 0.4 leaves it NULL.
ALTER TABLE subscription_event ADD COLUMN first_failed_at INTEGER;

-- The expression keeps the queries for one flow on the primary key.
CREATE INDEX subscription_event_failed_flow ON subscription_event (subscription, (flow_id || '')) WHERE retry_at IS NOT NULL;
CREATE INDEX subscription_event_failed_oldest ON subscription_event (subscription, position) WHERE retry_at IS NOT NULL;

-- How many events the subscription has queued, apart from replays. Release 0.4 does not count them.
ALTER TABLE subscription_feed ADD COLUMN queued INTEGER NOT NULL DEFAULT 0;

-- The misses that an operator has acknowledged, so that their events are not shown as handled.
CREATE TABLE subscription_acknowledged (
  subscription INTEGER NOT NULL,
  flow_id      TEXT NOT NULL,
  last_seq     INTEGER NOT NULL,
  first_seq    INTEGER NOT NULL,
  is_replayed  INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (subscription, flow_id, last_seq)
) STRICT, WITHOUT ROWID;
