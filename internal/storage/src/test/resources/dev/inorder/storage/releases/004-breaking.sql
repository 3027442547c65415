-- Added in 99.0. Oldest release that can run on it: 99.0.
ALTER TABLE note DROP COLUMN colour;
