name: payments
database: ${DATABASE_URL}
flows: /etc/inorder/flows
tokens:
  operate: ${ADMIN_TOKEN}
  metrics: ${METRICS_TOKEN}
  feed:
    orders: ${ORDERS_FEED_TOKEN}
upstreams:
  orders: { url: "http://orders-node:8081", token: "${ORDERS_TOKEN}", types: [order], from: beginning }
subscriptions:
  payments: { kinds: [order.*] }
