-- Added in 0.5. Oldest release that can run on it: 0.4.

-- The subscription's ID, which outlasts a rename. Release 0.4 leaves it NULL.
ALTER TABLE act ADD COLUMN subscription_id INTEGER;
-- When a replay queued a skipped event again.
ALTER TABLE act ADD COLUMN replayed_at INTEGER;
-- 1 if a skipped event was being replayed as history, so that it is history when it is replayed again.
ALTER TABLE act ADD COLUMN is_history INTEGER NOT NULL DEFAULT 0;
CREATE INDEX act_skip ON act (flow_id, seq) WHERE act = 'skip' AND replayed_at IS NULL;

-- What a cancelled replay must put back: passed, skipped or the cause of a miss, and the flow's cursor.
ALTER TABLE subscription_event ADD COLUMN earlier_state TEXT;
ALTER TABLE subscription_event ADD COLUMN earlier_cursor INTEGER;

ALTER TABLE subscription_replay ADD COLUMN only_skipped INTEGER NOT NULL DEFAULT 0;
ALTER TABLE subscription_replay ADD COLUMN first_seq INTEGER;
ALTER TABLE subscription_replay ADD COLUMN last_seq INTEGER;
ALTER TABLE subscription_replay ADD COLUMN first_at INTEGER;
ALTER TABLE subscription_replay ADD COLUMN last_at INTEGER;
ALTER TABLE subscription_replay ADD COLUMN started_at INTEGER;
ALTER TABLE subscription_replay ADD COLUMN is_resend INTEGER NOT NULL DEFAULT 0;
