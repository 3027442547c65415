name: payments
database: ${DATABASE_URL}
guarded: subnet  # that of compose.yaml; in production, use tokens
upstreams:
  orders: { url: "${ORDERS_URL}", from: beginning }
subscriptions:
  payments:
    # No wildcard would match the erasure.
    kinds: [order.placed, order.cancelled, customer.saved, customer.@erased]
