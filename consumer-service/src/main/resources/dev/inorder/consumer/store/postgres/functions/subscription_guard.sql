-- A library's worker keeps its handlers from committing with a cursor that fails at commit (decision 0056). This refuses the
-- commit if CLOSE ALL has removed that cursor. The worker turns inorder.guard on before take, and off before its own commit.
-- SET CONSTRAINTS runs this early, which must not fail while the cursor is there.
CREATE OR REPLACE FUNCTION subscription_guard() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF pg_catalog.current_setting('inorder.guard') OPERATOR(pg_catalog.=) 'off' THEN
    RETURN NULL;
  ELSIF EXISTS (SELECT FROM pg_catalog.pg_cursors WHERE name OPERATOR(pg_catalog.=) 'inorder_guard') THEN
    RETURN NULL;
  END IF;
  RAISE 'Only Inorder may commit. Return from the handler instead, and do not run CLOSE ALL'
  USING ERRCODE = 'invalid_transaction_termination';
END $$;
