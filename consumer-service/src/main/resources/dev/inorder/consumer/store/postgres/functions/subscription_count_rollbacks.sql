-- A worker that dies cannot call fail, but its rolled-back transaction leaves its ID in the xmax of the rows it took.
-- The consumer counts that as an attempt, and backs a flow's first row off from the second one. It calls this about
-- once a second, so it also moves the subscription's bound here.
CREATE OR REPLACE FUNCTION subscription_count_rollbacks(own bigint) RETURNS void LANGUAGE plpgsql
SET enable_bitmapscan = off SET enable_sort = off AS $$
DECLARE
  head pg_catalog.record;
  oldest pg_catalog.record;
  bound pg_catalog.record;
  feed pg_catalog.record;
  feed_address pg_catalog.tid;
  hold bigint;
  start bigint;
  first_head bigint;
BEGIN
  IF NOT pg_try_advisory_xact_lock('subscription_bound'::regclass::integer, hashint8(own)) THEN
    RETURN; -- Another replica is doing it.
  END IF;
  SELECT * INTO bound FROM subscription_bound WHERE subscription = own AND version > 0 ORDER BY version DESC LIMIT 1;
  -- Searching backwards finds the live row before the versions that an old snapshot keeps.
  SELECT position, watched, watched_xmax INTO feed FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1;
  start := (SELECT * FROM subscription_lowest(own));
  -- A search of the whole queue keeps a wrong bound from lasting. It also reads every handled row that an old snapshot
  -- keeps, so it is rare while the bound rises.
  IF bound.version % 60 = 0 OR bound.position >= coalesce(
    (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1),
    feed.position + 1)
  THEN
    start := least(start, (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1 ORDER BY position LIMIT 1));
  END IF;

  -- Workers take first rows in these two orders, so the taken ones are near the start. Whether a row is first costs
  -- several pages, so that is asked only of taken ones. Retries are scattered, so few are read unless one was taken.
  first_head := (SELECT position FROM subscription_head WHERE subscription = own AND ready = 1 AND position >= start ORDER BY position LIMIT 1);
  FOR head IN
    SELECT first.flow_id, first.seq, first.position FROM (
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
        ORDER BY position LIMIT 5000)
      UNION ALL
      (SELECT flow_id, seq, xmin, xmax FROM subscription_event WHERE subscription = own AND retry_at <= (SELECT subscription_now()) AND EXISTS (
        SELECT FROM (
          SELECT is_taken FROM subscription_head WHERE subscription = own AND retry_at <= (SELECT subscription_now()) ORDER BY retry_at LIMIT 20
        ) AS due WHERE is_taken
      ) AND retry_at >= (SELECT retry_at FROM subscription_head WHERE subscription = own AND retry_at >= 0 ORDER BY retry_at LIMIT 1)
      ORDER BY retry_at LIMIT 5000)
    ) AS near CROSS JOIN LATERAL (
      SELECT * FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
    ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin
  LOOP
    PERFORM FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq = head.seq
    AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED;
    CONTINUE WHEN NOT FOUND;
    UPDATE subscription_event SET attempts = attempts + 1, failed_at = subscription_now(),
      first_failed_at = CASE WHEN attempts = 0 THEN subscription_now() ELSE coalesce(first_failed_at, failed_at) END,
      error = CASE WHEN seq = head.seq AND (SELECT payload IS NULL FROM subscription_read(head.flow_id, head.seq, head.position))
        THEN subscription_damage(flow_id, seq)
        -- A take that lost the race with fail leaves its lock too, so the handler's error stays in front.
        WHEN error LIKE '%' || subscription_rollback_error() THEN error
        ELSE concat_ws(chr(10) || '  Then ', left(error, 1900), subscription_rollback_error()) END,
      ready = CASE WHEN attempts = 0 THEN ready ELSE 0 END,
      retry_at = CASE WHEN attempts > 0 AND seq = head.seq THEN subscription_retry_at(attempts) ELSE retry_at END
    WHERE ctid = ANY (ARRAY(
      SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = head.flow_id AND seq >= head.seq
        ORDER BY seq LIMIT 1000))
      AND xmax <> '0' AND xmax <> xmin FOR UPDATE SKIP LOCKED));
  END LOOP;

  -- A worker that takes the same events again at once keeps them locked. If the oldest taken row has a new taker since
  -- the last call, take leaves rolled-back rows alone until they are counted.
  SELECT near.position, near.xmax::text AS taker INTO oldest FROM (
    SELECT flow_id, seq, position, xmin, xmax FROM subscription_event WHERE subscription = own AND ready = 1 AND position >= first_head
    ORDER BY position LIMIT 5000
  ) AS near CROSS JOIN LATERAL (
    SELECT FROM subscription_head WHERE subscription = own AND flow_id = near.flow_id AND seq = near.seq OFFSET 0
  ) AS first WHERE near.xmax <> '0' AND near.xmax <> near.xmin LIMIT 1;
  IF feed.watched = oldest.position AND (feed.watched_xmax <> oldest.taker OR bound.held_until IS NOT NULL) THEN
    hold := subscription_now() + 5000;
  END IF;
  IF coalesce(feed.watched, oldest.position) IS NOT NULL THEN
    -- Whoever holds this row may be waiting for the advisory lock, and the next call can note the taker as well.
    SELECT ctid INTO feed_address FROM subscription_feed
    WHERE ctid = (SELECT ctid FROM subscription_feed WHERE subscription BETWEEN own AND own ORDER BY subscription DESC LIMIT 1)
    FOR UPDATE SKIP LOCKED;
    UPDATE subscription_feed SET watched = oldest.position, watched_xmax = oldest.taker WHERE ctid = feed_address;
  END IF;

  -- One statement, so that the new bound covers every row for which it removes a lowered one. Rows that are not first
  -- count too, because a worker may be removing the one before.
  WITH lowest AS (
    SELECT coalesce(
      (SELECT position FROM subscription_event WHERE subscription = own AND ready = 1
        AND position >= least(start, (SELECT * FROM subscription_lowest(own))) ORDER BY position LIMIT 1),
      feed.position + 1) AS position
  ), added AS (
    INSERT INTO subscription_bound SELECT own, coalesce(bound.version, 0) + 1, position, hold FROM lowest
    WHERE position IS NOT NULL AND (position, hold) IS DISTINCT FROM (bound.position, bound.held_until) RETURNING 1
  )
  DELETE FROM subscription_bound WHERE subscription = own AND (version = 0 OR EXISTS (SELECT FROM added));
END $$;
