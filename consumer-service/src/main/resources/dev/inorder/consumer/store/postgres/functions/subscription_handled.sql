-- Removes a flow's first rows, moves its cursor, and gives the next row its turn.
CREATE OR REPLACE FUNCTION subscription_handled(own bigint, flow text, first bigint, last bigint, had_failed boolean)
RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  ready_at bigint;
BEGIN
  WITH removed AS (
    DELETE FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq BETWEEN first AND last
  ), replaced AS (
    DELETE FROM subscription_cursor WHERE subscription = own AND flow_id = flow AND seq = (
      SELECT seq FROM subscription_cursor WHERE subscription = own AND flow_id = flow ORDER BY seq DESC LIMIT 1)
    RETURNING 1
  )
  -- Counting makes the old cursor go first. It has the same key if an operator has queued its event again.
  INSERT INTO subscription_cursor (subscription, flow_id, seq) SELECT own, flow, last WHERE (SELECT count(*) FROM replaced) >= 0;
  -- A statement of its own, to see rows that were queued while the DELETE waited. A row that was rolled back twice
  -- is taken alone. It fails only now, so that a group's skip which was planned earlier leaves it alone.
  UPDATE subscription_event SET ready = (attempts < 2)::integer, retry_at = CASE WHEN attempts > 1 THEN least(failed_at, subscription_now()) END,
    failed_at = CASE WHEN attempts > 1 THEN subscription_now() ELSE failed_at END
  WHERE subscription = own AND flow_id = flow AND retry_at IS NULL AND seq = (
    SELECT seq FROM subscription_event WHERE subscription = own AND flow_id = flow AND seq > last ORDER BY seq LIMIT 1)
  RETURNING CASE ready WHEN 1 THEN position END INTO ready_at;
  -- A ready row keeps the bound below its successors, but a failed one does not.
  IF had_failed AND ready_at IS NOT NULL THEN
    INSERT INTO subscription_bound (subscription, version, position) VALUES (own, 0, ready_at) ON CONFLICT DO NOTHING;
  END IF;
END $$;
