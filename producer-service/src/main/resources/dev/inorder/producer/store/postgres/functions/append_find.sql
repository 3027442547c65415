-- The event that has an ID, if any, and the flow's seq in the same snapshot.
CREATE OR REPLACE FUNCTION append_find(flow text, event text, OUT flow_seq bigint, OUT seq bigint, OUT body text)
LANGUAGE plpgsql SET enable_seqscan = off SET jit = off AS $$
BEGIN
  SELECT coalesce((SELECT own.seq FROM flow_state AS own WHERE flow_id = flow), 0), recorded.seq, recorded.body
  INTO flow_seq, seq, body FROM (SELECT) AS always LEFT JOIN (
    SELECT live.seq, live.body FROM outbox_log AS live WHERE event_id = event
    UNION ALL SELECT old.seq, old.body FROM typed_archive AS old WHERE event_id = event
  ) AS recorded ON true;
  IF current_setting('transaction_isolation') <> 'read committed' THEN
    PERFORM snapshot_require('{flow_state, outbox_log, typed_archive}');
  END IF;
END $$;
