-- The order service and Inorder's producer share a database. Each has its own role and schema.
CREATE ROLE inorder_producer LOGIN PASSWORD 'example';
CREATE SCHEMA outbox AUTHORIZATION inorder_producer;

CREATE ROLE order_service LOGIN PASSWORD 'example';
CREATE SCHEMA AUTHORIZATION order_service;
SET ROLE order_service;

CREATE TABLE orders (
  id       bigint  PRIMARY KEY,
  product  text    NOT NULL,
  quantity integer NOT NULL CHECK (quantity > 0),
  status   text    NOT NULL CHECK (status IN ('PLACED', 'SHIPPED', 'CANCELLED'))
);
