# An order, from placing it to shipping or cancelling it. The format: docs/flow-types.md.
type: order
initial: new
states:
  new:       { on: { placed: placed } }
  placed:    { on: { item_added: placed, paid: paid, cancelled: cancelled } }
  paid:      { on: { shipped: shipped } }
  shipped:   { final: true }
  cancelled: { final: true }
events:
  placed:
    1: { type: object, required: [total], properties: { total: { type: number, minimum: 0 } } }
projection: merge
