-- A library's worker keeps its handlers from committing with a cursor that fails at commit (decision 0056). This refuses the
-- commit if CLOSE ALL has removed that cursor. The worker turns inorder.guard on before take, and off before its own commit.
CREATE OR REPLACE FUNCTION subscription_guard() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  -- How often the trigger was queued again during this statement of the client.
  renewals integer;
BEGIN
  IF current_setting('inorder.guard') = 'off' THEN
    RETURN NULL;
  ELSIF NOT EXISTS (SELECT FROM pg_cursors WHERE name = 'inorder_guard') THEN
    RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL'
    USING ERRCODE = 'invalid_transaction_termination';
  END IF;
  -- SET CONSTRAINTS may have run this early, so one row, which is deleted at once, makes it run again at commit.
  renewals := CASE current_setting('inorder.guard_statement', true) WHEN statement_timestamp()::text
    THEN current_setting('inorder.guard_renewals')::integer ELSE 0 END;
  IF renewals = 1000 THEN
    -- This is a commit, which runs triggers until none is left. Reading the cursor raises the worker's own error.
    EXECUTE 'MOVE inorder_guard';
  ELSIF renewals = 0 OR NEW.flow_id = '' THEN
    PERFORM set_config('inorder.guard', 'on', true), set_config('inorder.guard_statement', statement_timestamp()::text, true),
      set_config('inorder.guard_renewals', (renewals + 1)::text, true);
    SET CONSTRAINTS subscription_guard DEFERRED;
    INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (NEW.subscription, '', txid_current());
    DELETE FROM subscription_cursor WHERE subscription = NEW.subscription AND flow_id = '' AND seq = txid_current();
  END IF;
  RETURN NULL;
END $$;
