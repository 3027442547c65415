-- Added in 0.5. Oldest release that can run on it: 0.4.

-- The last migration that has run. From here on, user_version is the last one that a release must know.
ALTER TABLE identity ADD COLUMN schema_version INTEGER NOT NULL DEFAULT 0;
-- The oldest release that can run on this database, and what an older one would get wrong.
ALTER TABLE identity ADD COLUMN oldest_release TEXT NOT NULL DEFAULT '0.4';
ALTER TABLE identity ADD COLUMN oldest_reason TEXT NOT NULL DEFAULT 'its tables';
