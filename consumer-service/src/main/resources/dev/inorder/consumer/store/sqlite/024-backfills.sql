-- Added in 0.6. Oldest release that can run on it: 0.5.

-- For each kind that was added with its stored events, a JSON object like starts.
ALTER TABLE subscription ADD COLUMN backfills TEXT;
-- 1 if the replay queues those events.
ALTER TABLE subscription_replay ADD COLUMN is_backfill INTEGER NOT NULL DEFAULT 0;
