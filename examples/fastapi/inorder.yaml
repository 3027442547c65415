name: shop
database: ${DATABASE_URL}
ports: ${INORDER_PORT:-8081}
upstreams:
  shop: { from: beginning }  # the node's own events
