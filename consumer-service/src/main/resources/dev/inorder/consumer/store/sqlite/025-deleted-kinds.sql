-- Added in 0.6. Oldest release that can run on it: 0.5.

-- The kinds of which retention has deleted events.
CREATE TABLE deleted_kind (kind TEXT NOT NULL PRIMARY KEY) STRICT, WITHOUT ROWID;
