type: payment
initial: due
states:
  due:      { on: { received: received } }
  received: { on: { refunded: refunded } }
  refunded: { final: true }
events:
  received: &reply
    1: { required: [order], properties: { order: { type: integer } } }
  refunded: *reply
