type: order
initial: new
states:
  new:       { on: { placed: placed } }
  placed:    { on: { shipped: shipped, cancelled: cancelled } }
  shipped:   { final: true }
  cancelled: { final: true }
events:
  placed: &line
    1:
      required: [order, product, quantity]
      properties: { order: { type: integer }, product: { type: string }, quantity: { type: integer, minimum: 1 } }
  shipped: *line
  cancelled: *line
