-- Added in 0.5. Oldest release that can run on it: 0.4.

-- 0 if a replay queued an event that was missed or skipped, and otherwise 1. NULL if no replay did, or one of release 0.4.
ALTER TABLE subscription_event ADD COLUMN is_history INTEGER;
-- 1 if the event was being replayed as history, so that it is history when it is replayed again.
ALTER TABLE subscription_miss ADD COLUMN is_history INTEGER NOT NULL DEFAULT 0;
