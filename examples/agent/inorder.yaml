name: agent
database: ${DATA}
ports: 0
upstreams:
  agent: { from: beginning }  # the node's own events
subscriptions:
  executor:
    kinds: [booking.room_requested, booking.payment_requested, booking.receipt_requested, booking.release_requested]
    webhook: { url: "${EXECUTOR_URL}", secrets: ["${WEBHOOK_SECRET}"] }
