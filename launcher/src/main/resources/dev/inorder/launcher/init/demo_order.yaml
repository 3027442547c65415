# A flow type says which event may follow which. Add your own types as files in this folder.
# Once a type has events you can only add to it, so this example leaves the name "order" to you.
type: demo_order
initial: new
states:
  new:       { on: { placed: placed } }
  placed:    { on: { paid: paid, cancelled: cancelled } }
  paid:      { final: true }
  cancelled: { final: true }
events:
  placed:
    1: { type: object, required: [total], properties: { total: { type: number, minimum: 0 } } }
