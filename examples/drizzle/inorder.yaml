name: shop
database: ${DATABASE_URL}
upstreams:
  shop: { from: beginning }  # the node's own events
