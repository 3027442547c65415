ALTER TABLE note ADD COLUMN author text;
ALTER TABLE counter ADD COLUMN name text;
CREATE OR REPLACE VIEW total AS SELECT (SELECT count(*) FROM note) AS notes, (SELECT number FROM counter), 4 AS version;
DO $$ BEGIN RAISE WARNING 'check the notes'; END $$;
