-- Added in 0.6. Oldest release that can run on it: 0.5.

-- These guarded against a running replica of release 0.3, beside which no upgrade runs any more.
ALTER TABLE identity DROP CONSTRAINT IF EXISTS upgrade_this_replica_after_a_restore;
ALTER TABLE effect ALTER COLUMN may_follow_restore DROP DEFAULT;
DROP TRIGGER IF EXISTS subscription_purge ON subscription_feed;
DROP FUNCTION IF EXISTS subscription_purge;

-- A queue that such a replica has purged may be that of a lost subscription. It returns empty, and the consumer then records
-- the loss as for any other queue. Release 0.5 still reads the table.
WITH purged AS (DELETE FROM purged_queue RETURNING *)
INSERT INTO subscription_feed (subscription, position, named_at, subscription_name, incarnation)
SELECT subscription, position, named_at, subscription_name, '' FROM purged ON CONFLICT DO NOTHING;
