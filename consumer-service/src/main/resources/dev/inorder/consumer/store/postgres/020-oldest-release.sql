-- Added in 0.5. Oldest release that can run on it: 0.4.

ALTER TABLE identity
  -- The last migration that has run. From here on, version is the last one that a release must know.
  ADD COLUMN schema_version integer NOT NULL DEFAULT 0,
  -- The oldest release that can run on this database, and what an older one would get wrong.
  ADD COLUMN oldest_release text NOT NULL DEFAULT '0.4',
  ADD COLUMN oldest_reason text NOT NULL DEFAULT 'its tables';
