# The producer appends expired by itself, before the order service's table knows of it. A refused
# append would fail the handler's transaction, so both decisions stay legal after the timeout.
type: order
initial: new
states:
  new: { on: { placed: placed } }
  placed:
    on:    { confirmed: confirmed, cancelled: cancelled, expired: expired }
    after: { 1m: expired }
  expired:   { on: { confirmed: confirmed, cancelled: cancelled } }
  confirmed: { final: true }
  cancelled: { final: true }
events:
  placed:
    1:
      required: [order, customer, product, quantity, cents]
      properties:
        order:    { type: integer }
        customer: { type: integer }
        product:  { type: string }
        quantity: { type: integer, minimum: 1 }
        cents:    { type: integer, minimum: 1 }
  confirmed: &decision
    1: { required: [order], properties: { order: { type: integer } } }
  cancelled: *decision
