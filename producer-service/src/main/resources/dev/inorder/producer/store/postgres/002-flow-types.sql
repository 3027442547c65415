-- The flow's type, fixed by its first event. NULL for the built-in flow.
ALTER TABLE flow ADD COLUMN type text COLLATE "C";
CREATE INDEX flow_of_type ON flow (type, flow_id) WHERE type IS NOT NULL;

-- The registered flow types. definition is canonical JSON, and digest is its SHA-256.
CREATE TABLE flow_type (
  type       text COLLATE "C" NOT NULL PRIMARY KEY,
  digest     text NOT NULL,
  definition text NOT NULL
);

-- The kinds of which an event was committed. A type that is listed here allows only additions.
CREATE TABLE flow_type_event (
  kind text COLLATE "C" NOT NULL PRIMARY KEY,
  type text COLLATE "C" NOT NULL REFERENCES flow_type (type)
);
CREATE INDEX flow_type_event_of_type ON flow_type_event (type);
