-- A library's worker keeps its handlers from committing with a cursor that fails at commit (decision 0056). This refuses the
-- commit if CLOSE ALL has removed that cursor. The worker turns inorder.guard on before take, and off before its own commit.
CREATE OR REPLACE FUNCTION subscription_guard() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
  IF current_setting('inorder.guard') = 'off' THEN
    RETURN NULL;
  ELSIF NOT EXISTS (SELECT FROM pg_cursors WHERE name = 'inorder_guard') THEN
    RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL'
    USING ERRCODE = 'invalid_transaction_termination';
  END IF;
  -- SET CONSTRAINTS may have run this early, so a row that is deleted at once makes it run again at commit. A commit runs
  -- triggers until none is left, so this happens only once per statement, and the cursor then refuses that commit.
  IF current_setting('inorder.guard_renewed', true) IS DISTINCT FROM statement_timestamp()::text THEN
    PERFORM set_config('inorder.guard_renewed', statement_timestamp()::text, true), set_config('inorder.guard', 'on', true);
    SET CONSTRAINTS subscription_guard DEFERRED;
    INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (NEW.subscription, '', txid_current());
    DELETE FROM subscription_cursor WHERE subscription = NEW.subscription AND flow_id = '' AND seq = txid_current();
  END IF;
  RETURN NULL;
END $$;
