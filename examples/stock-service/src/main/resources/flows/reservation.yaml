type: reservation
initial: requested
states:
  requested: { on: { made: made, refused: refused } }
  made:      { final: true }
  refused:   { final: true }
events:
  made: &reply
    1: { required: [order], properties: { order: { type: integer } } }
  refused: *reply
