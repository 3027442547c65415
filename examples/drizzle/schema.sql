CREATE TABLE IF NOT EXISTS orders (id serial PRIMARY KEY, total integer NOT NULL);
CREATE TABLE IF NOT EXISTS invoices (id serial PRIMARY KEY, flow_id text NOT NULL, total integer NOT NULL);
