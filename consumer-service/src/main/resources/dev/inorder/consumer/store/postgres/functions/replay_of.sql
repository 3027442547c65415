-- For applications: see docs/develop/subscriptions.md. The columns of take are fixed, so subscription_take lists the replayed
-- events of its batch in a setting. Each has a line with its seq, a space and its flow, then a tab, and then 1 or 0 for
-- is_history, directly followed by replayed_at in milliseconds.
CREATE OR REPLACE FUNCTION replay_of(flow_id text, seq bigint, OUT replayed_at timestamptz, OUT is_history boolean)
LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  replay constant pg_catalog.text := nullif(split_part(
    split_part(current_setting('inorder.replays', true), chr(10) || seq || ' ' || flow_id || chr(9), 2), chr(10), 1), '');
BEGIN
  replayed_at := to_timestamp(0) + substr(replay, 2)::bigint * interval '1 millisecond';
  is_history := (left(replay, 1) = '1') IS TRUE;
END $$;
