-- Apart from 005, because users' views are moved from the table to the new view in between. The indexes on these
-- columns go with them. The table is not rewritten.
ALTER TABLE inbox_log DROP COLUMN state, DROP COLUMN reason;
