-- When the timeout of the flow's state is due. NULL if none is running.
ALTER TABLE flow ADD COLUMN due_at INTEGER;
CREATE INDEX flow_due ON flow (due_at) WHERE due_at IS NOT NULL;
