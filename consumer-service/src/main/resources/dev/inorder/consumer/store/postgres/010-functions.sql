-- From this version on, the functions have their source in functions/.
DROP FUNCTION subscription_handled(bigint, text, bigint);

-- While an old snapshot exists, PostgreSQL keeps every version of a row, and a lookup by an unchanged key reads them
-- all. With seq in the key, the live version is the last entry. There is still one row per subscription and flow.
ALTER TABLE subscription_cursor DROP CONSTRAINT subscription_cursor_pkey, ADD PRIMARY KEY (subscription, flow_id, seq),
  RESET (fillfactor);

-- Where take starts in the index of ready events, so that it does not read the entries of handled ones. The consumer
-- writes one row per subscription and raises its version with each change. Whoever makes an earlier event ready adds a
-- row with version 0, which the consumer merges into its own.
CREATE TABLE subscription_bound (
  subscription bigint NOT NULL,
  version      bigint NOT NULL,
  position     bigint NOT NULL,
  -- Until when take leaves rolled-back rows alone; see functions/subscription_count_rollbacks.sql.
  held_until   bigint,
  PRIMARY KEY (subscription, version, position)
);
ALTER TABLE subscription_feed DROP COLUMN held_until;

-- The first queued row of each flow. A transaction that took a row and has not committed leaves its ID in xmax, and
-- one that locks a row and then updates it leaves xmax = xmin.
CREATE VIEW subscription_head AS
SELECT subscription, flow_id, seq, position, ready, retry_at, xmax AS taker, xmax <> '0' AND xmax <> xmin AS is_taken
FROM subscription_event AS own WHERE (
  SELECT seq FROM subscription_event WHERE subscription = own.subscription AND flow_id = own.flow_id AND seq < own.seq
  AND seq > coalesce((
    SELECT seq FROM subscription_cursor WHERE subscription = own.subscription AND flow_id = own.flow_id
    ORDER BY seq DESC LIMIT 1), 0)
  ORDER BY seq LIMIT 1
) IS NULL;

-- Later rows of a rolled-back batch now wait outside the index of failed events until it is their turn.
UPDATE subscription_event AS own SET retry_at = NULL
WHERE retry_at IS NOT NULL AND error = subscription_rollback_error() AND EXISTS (
  SELECT FROM subscription_event WHERE subscription = own.subscription AND flow_id = own.flow_id AND seq < own.seq);

-- take runs as the owner of the older tables, whichever role runs this migration.
DO $$ BEGIN
  EXECUTE format('ALTER TABLE subscription_bound OWNER TO %s; ALTER VIEW subscription_head OWNER TO %1$s',
    (SELECT relowner::regrole FROM pg_class WHERE oid = 'subscription_event'::regclass));
END $$;
