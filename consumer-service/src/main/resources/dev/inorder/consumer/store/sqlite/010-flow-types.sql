-- The flow's type, fixed by its first event. NULL for the built-in flow.
ALTER TABLE projection ADD COLUMN type TEXT;
CREATE INDEX projection_of_type ON projection (type, flow_id) WHERE type IS NOT NULL;

-- The registered flow types. definition is canonical JSON, and digest is its SHA-256.
CREATE TABLE flow_type (
  type       TEXT NOT NULL PRIMARY KEY,
  digest     TEXT NOT NULL,
  definition TEXT NOT NULL
) STRICT;

-- The kinds of which an event was applied. A type that is listed here allows only additions.
CREATE TABLE flow_type_event (
  kind TEXT NOT NULL PRIMARY KEY,
  type TEXT NOT NULL REFERENCES flow_type (type)
) STRICT, WITHOUT ROWID;
CREATE INDEX flow_type_event_of_type ON flow_type_event (type);

-- The merged payloads of flows whose type says `projection: merge`. data is NULL once it has exceeded its size limit.
CREATE TABLE projection_data (
  flow_id TEXT NOT NULL PRIMARY KEY,
  data    TEXT
) STRICT;
