-- The flow's history digest after this event, to detect divergence while the consumer lags. Typed events only.
ALTER TABLE outbox ADD COLUMN history text;

-- Whether the consumer's last progress response announced the capability typed_events.
ALTER TABLE consumer_position ADD COLUMN typed_events smallint NOT NULL DEFAULT 0
  CONSTRAINT consumer_position_typed_events_is_a_flag CHECK (typed_events IN (0, 1));

-- The flows that no claim may include. IS NOT NULL would let the planner scan the index of all typed flows.
CREATE VIEW paused_flow AS
SELECT flow_id FROM quarantine WHERE holds = 1
UNION ALL
SELECT flow_id FROM flow WHERE length(type) > 0 AND (SELECT typed_events FROM consumer_position WHERE one = 1) = 0;

-- The view first_to_send is no longer read. It stays for older instances that still run during an upgrade.
