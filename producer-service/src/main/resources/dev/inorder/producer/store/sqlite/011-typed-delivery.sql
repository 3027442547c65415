-- The flow's history digest after this event, to detect divergence while the consumer lags. Typed events only.
ALTER TABLE outbox ADD COLUMN history TEXT;

-- Whether the consumer's last progress response announced the capability typed_events.
ALTER TABLE consumer_position ADD COLUMN typed_events INTEGER NOT NULL DEFAULT 0
  CONSTRAINT consumer_position_typed_events_is_a_flag CHECK (typed_events IN (0, 1));
