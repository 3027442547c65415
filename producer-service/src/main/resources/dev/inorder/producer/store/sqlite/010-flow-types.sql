-- The flow's type, fixed by its first event. NULL for the built-in flow.
ALTER TABLE flow ADD COLUMN type TEXT;
CREATE INDEX flow_of_type ON flow (type, flow_id) WHERE type IS NOT NULL;

-- The registered flow types. definition is canonical JSON, and digest is its SHA-256.
CREATE TABLE flow_type (
  type       TEXT NOT NULL PRIMARY KEY,
  digest     TEXT NOT NULL,
  definition TEXT NOT NULL
) STRICT;

-- The kinds of which an event was committed. A type that is listed here allows only additions.
CREATE TABLE flow_type_event (
  kind TEXT NOT NULL PRIMARY KEY,
  type TEXT NOT NULL REFERENCES flow_type (type)
) STRICT, WITHOUT ROWID;
CREATE INDEX flow_type_event_of_type ON flow_type_event (type);
