-- Added in 98.0. Oldest release that can run on it: 0.5.
ALTER TABLE note ADD COLUMN colour text;
