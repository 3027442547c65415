-- Fails if one of some tables was rewritten after the transaction's snapshot, as by pg_repack or ALTER TABLE. That snapshot lacks
-- some or all of its rows (decision 0070). Call it after reading them, because only their locks keep a rewrite away.
-- At READ COMMITTED, each statement of a volatile function takes its snapshot once it has its locks.
CREATE OR REPLACE FUNCTION snapshot_require(tables regclass[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  rewritten pg_catalog.regclass;
BEGIN
  IF current_setting('transaction_isolation') IN ('repeatable read', 'serializable') THEN
    SELECT oid INTO rewritten FROM pg_class WHERE oid = ANY (tables::oid[]) AND relfilenode <> pg_relation_filenode(oid);
    IF FOUND THEN
      RAISE serialization_failure USING MESSAGE = format('the table %s was rewritten during this transaction; retry it', rewritten);
    END IF;
  END IF;
END $$;
