-- Added in 0.5. Oldest release that can run on it: 0.4.
ALTER TABLE identity ADD COLUMN schema_version integer NOT NULL DEFAULT 0;
ALTER TABLE identity ADD COLUMN oldest_release text NOT NULL DEFAULT '0.4';
ALTER TABLE identity ADD COLUMN oldest_reason text NOT NULL DEFAULT 'its tables';
