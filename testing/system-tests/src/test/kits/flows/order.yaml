type: order
initial: new
states:
  new: { on: { placed: placed } }
  placed: { on: { billed: billed, expired: cancelled }, after: { 15m: expired } }
  billed: { final: true }
  cancelled: { final: true }
events:
  placed:
    1: { required: [total] }
