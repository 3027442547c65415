type: order
initial: new
states:
  new:    { on: { placed: placed } }
  placed: { on: { paid: paid } }
  paid:   { final: true }
events:
  placed:
    1: { type: object, required: [total], properties: { total: { type: number, minimum: 0 } } }
