type: sale
initial: new
states:
  new:  { on: { made: made } }
  made: { on: { noted: made, audited: made, ignored: made } }
events:
  made:
    1: { type: object, required: [net_weight] }
    2: { type: object }
