type: parcel
initial: new
states:
  new:     { on: { packed: packed } }
  packed:  { on: { weighed: packed, sent: sent, expired: gone }, after: { 15m: expired } }
  sent:    { on: { reminded: sent, scanned: sent, returned: packed, arrived: gone }, after: { 7d: reminded } }
  gone:    { final: true }
events:
  packed:
    1: { $ref: schemas/packed.json }
    2: { type: object, required: [grams] }
  reminded:
    1: { type: object, required: [by] }
    2: { type: object }
