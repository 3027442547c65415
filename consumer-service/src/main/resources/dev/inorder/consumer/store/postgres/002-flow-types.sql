-- The flow's type, fixed by its first event. NULL for the built-in flow.
ALTER TABLE projection ADD COLUMN type text COLLATE "C";
CREATE INDEX projection_of_type ON projection (type, flow_id) WHERE type IS NOT NULL;

-- The registered flow types. definition is canonical JSON, and digest is its SHA-256.
CREATE TABLE flow_type (
  type       text COLLATE "C" NOT NULL PRIMARY KEY,
  digest     text NOT NULL,
  definition text NOT NULL
);

-- The kinds of which an event was applied. A type that is listed here allows only additions.
CREATE TABLE flow_type_event (
  kind text COLLATE "C" NOT NULL PRIMARY KEY,
  type text COLLATE "C" NOT NULL REFERENCES flow_type (type)
);
CREATE INDEX flow_type_event_of_type ON flow_type_event (type);

-- The merged payloads of flows whose type says `projection: merge`. data is NULL once it has exceeded its size limit.
CREATE TABLE projection_data (
  flow_id text COLLATE "C" NOT NULL PRIMARY KEY,
  data    text
);
