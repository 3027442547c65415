CREATE TABLE IF NOT EXISTS stock (
  product   varchar PRIMARY KEY,
  available integer NOT NULL CHECK (available >= 0),
  sold      integer NOT NULL DEFAULT 0
);

CREATE TABLE IF NOT EXISTS reservation (
  order_id bigint  PRIMARY KEY,
  product  varchar NOT NULL REFERENCES stock,
  quantity integer NOT NULL
);

INSERT INTO stock (product, available) VALUES ('anvil', 100), ('bolt', 100), ('cog', 100) ON CONFLICT DO NOTHING;
