-- Where receipts would go. The erasure has no payload, so the row is found by its flow.
CREATE TABLE IF NOT EXISTS customer (
  flow_id text PRIMARY KEY,
  email   text NOT NULL
);

CREATE TABLE IF NOT EXISTS invoice (
  order_id    bigint  PRIMARY KEY,
  cents       integer NOT NULL,
  paid        boolean NOT NULL DEFAULT false,
  cancelled   boolean NOT NULL DEFAULT false,
  traceparent text  -- the order's trace, which its payment continues
);

-- Money that came in, or with negative cents went back.
CREATE TABLE IF NOT EXISTS ledger (
  order_id bigint  NOT NULL REFERENCES invoice,
  cents    integer NOT NULL
);
