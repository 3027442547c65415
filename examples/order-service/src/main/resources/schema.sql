CREATE TABLE IF NOT EXISTS customer (
  id    bigint  PRIMARY KEY,
  email varchar NOT NULL
);

CREATE TABLE IF NOT EXISTS orders (
  id       bigint  PRIMARY KEY,
  customer bigint  NOT NULL,  -- no foreign key: an order outlives an erased customer
  product  varchar NOT NULL,
  quantity integer NOT NULL,
  cents    integer NOT NULL,
  status   varchar NOT NULL DEFAULT 'OPEN',
  reserved boolean NOT NULL DEFAULT false,
  payment  varchar NOT NULL DEFAULT 'NONE'
);
