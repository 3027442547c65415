-- From this version on, the functions have their source in functions/.
DROP FUNCTION canonical_json(jsonb, integer);

-- Where the producer last checked for a restore; see functions/epoch_home.sql.
ALTER TABLE epoch ADD COLUMN home text;
UPDATE epoch SET home = (
  SELECT concat_ws(' ', system_identifier, (SELECT oid FROM pg_database WHERE datname = current_database()), epoch.tableoid)
  FROM pg_control_system()
) WHERE stamp = epoch_stamp(xmin, tableoid);

-- The released append hashed a flow's history in the client's encoding, which made a sound flow look diverged.
DO $$
DECLARE
  flow text;
  event record;
  chain text;
BEGIN
  FOR flow IN SELECT flow_id FROM diverged JOIN flow_state USING (flow_id) WHERE type IS NOT NULL LOOP
    chain := '';
    FOR event IN
      SELECT seq, body FROM outbox_log WHERE flow_id = flow
      UNION SELECT seq, body FROM typed_archive WHERE flow_id = flow ORDER BY seq
    LOOP
      chain := 'sha256:' || encode(sha256(convert_to(chain || event.body, 'UTF8')), 'hex');
      UPDATE outbox_log SET history = chain WHERE flow_id = flow AND seq = event.seq AND history <> chain;
    END LOOP;
    UPDATE flow_state SET history = chain WHERE flow_id = flow AND history <> chain;
    IF FOUND THEN
      DELETE FROM diverged WHERE flow_id = flow;
    END IF;
  END LOOP;
END $$;
