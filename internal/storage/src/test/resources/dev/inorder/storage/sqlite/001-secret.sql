-- All four kinds of b-tree page, with and without overflow.
CREATE TABLE secret (id INTEGER PRIMARY KEY, name TEXT NOT NULL, body TEXT NOT NULL) STRICT;
CREATE INDEX secret_by_name ON secret (name);
