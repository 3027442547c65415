type: payment
initial: due
states:
  due:      { on: { received: received } }
  received: { on: { refunded: refunded } }
  refunded: { final: true }
