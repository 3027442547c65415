CREATE TABLE orders (
  id       bigint  PRIMARY KEY,
  product  text    NOT NULL,
  quantity integer NOT NULL CHECK (quantity > 0),
  status   text    NOT NULL CHECK (status IN ('PLACED', 'SHIPPED', 'CANCELLED'))
);
