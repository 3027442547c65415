-- Refuses the commit of a transaction that has taken events, until they are confirmed (decision 0066). A worker in SQL calls
-- done. A library's worker turns inorder.guard on before take, and off before its own commit. Meanwhile it holds a cursor that
-- fails at commit with its own message (decision 0056).
CREATE OR REPLACE FUNCTION subscription_guard() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
DECLARE
  renewal pg_catalog.text;
  -- How often the trigger was queued again during this statement of the client.
  renewals integer;
  callers pg_catalog.text;
BEGIN
  -- After RESET ALL the counts are empty, and only a library's guard can confirm.
  IF current_setting('inorder.taken') = coalesce(current_setting('inorder.done', true), '') AND (CASE current_setting('inorder.guard', true)
    WHEN 'on' THEN false WHEN 'off' THEN true ELSE current_setting('inorder.taken') <> '' END) THEN
    RETURN NULL;
  ELSIF current_setting('inorder.guarded_flow') NOT IN ('', NEW.flow_id) THEN
    -- A later run is queued.
    RETURN NULL;
  END IF;

  -- SET CONSTRAINTS may have run this early. It has not if there is no calling function, and the client's statement lacks that
  -- word. Otherwise a commit shows by running triggers until none is left.
  GET DIAGNOSTICS callers = PG_CONTEXT;
  renewal := chr(9) || statement_timestamp() || chr(9);
  renewals := CASE WHEN starts_with(NEW.flow_id, renewal) THEN split_part(NEW.flow_id, chr(9), 3)::integer ELSE 0 END;
  IF renewals < 1000 AND (strpos(callers, chr(10)) > 0 OR current_query() COLLATE "C" ILIKE '%constraints%') THEN
    -- One row, which is deleted at once, makes it run again at commit. No flow ID has a tab.
    renewal := set_config('inorder.guarded_flow', renewal || renewals + 1, true);
    SET CONSTRAINTS subscription_guard DEFERRED;
    INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (NEW.subscription, renewal, txid_current());
    DELETE FROM subscription_cursor WHERE subscription = NEW.subscription AND flow_id = renewal AND seq = txid_current();
    RETURN NULL;
  ELSIF EXISTS (SELECT FROM pg_cursors WHERE name = 'inorder_guard') THEN
    EXECUTE 'MOVE inorder_guard';
  ELSIF current_setting('inorder.guard', true) = 'on' OR current_setting('inorder.taken') = '' THEN
    RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL or RESET ALL'
    USING ERRCODE = 'invalid_transaction_termination', HINT = 'In plain SQL, call done before you commit, and RESET ALL only afterwards.';
  END IF;
  RAISE 'this transaction took % events and confirmed %, so it is rolled back. Handle every row of take, and call done(number of rows) before you commit',
    current_setting('inorder.taken'), concat('0', current_setting('inorder.done', true))::bigint
  USING ERRCODE = 'invalid_transaction_termination',
    HINT = 'If autocommit is on, turn it off. A LIMIT, a WHERE, a join or fetching one row hides events; to get fewer, pass max_events to take. To only look, use peek.';
END $$;
