-- Added in 0.5. Oldest release that can run on it: 0.4.

-- The columns exist already if the rows of a dump from 0.4 were loaded into upgraded tables.
ALTER TABLE identity
  -- The last migration that has run. From here on, version is the last one that a release must know.
  ADD COLUMN IF NOT EXISTS schema_version integer NOT NULL DEFAULT 0,
  -- The oldest release that can run on this database, and what an older one would get wrong.
  ADD COLUMN IF NOT EXISTS oldest_release text NOT NULL DEFAULT '0.4',
  ADD COLUMN IF NOT EXISTS oldest_reason text NOT NULL DEFAULT 'its tables';
