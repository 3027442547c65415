CREATE TABLE stock (
  product   text    PRIMARY KEY,
  available integer NOT NULL,  -- negative when on back order
  shipped   integer NOT NULL DEFAULT 0
);

-- No unique key is needed to catch duplicates: each event is handled once.
CREATE TABLE reservation (
  order_id bigint  NOT NULL,
  product  text    NOT NULL REFERENCES stock,
  quantity integer NOT NULL
);
CREATE INDEX ON reservation (order_id);

INSERT INTO stock (product, available) VALUES ('anvil', 100), ('bolt', 100), ('cog', 100);
