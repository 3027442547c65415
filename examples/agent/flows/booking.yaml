# Whatever the model proposes, nothing is paid before an approval, and nothing follows a release.
type: booking
initial: new
states:
  new:      { on: { room_requested: held } }
  held:     { on: { approval_requested: waiting, release_requested: released } }
  waiting:  { on: { approved: approved, approval_expired: held }, after: { 5s: approval_expired } }
  approved: { on: { payment_requested: paid, release_requested: released } }
  paid:     { on: { receipt_requested: done } }
  done:     { final: true }
  released: { final: true }
events:
  room_requested:
    1: { type: object, required: [room], properties: { room: { type: string } } }
  payment_requested:
    1: { type: object, required: [euros], properties: { euros: { type: integer, minimum: 1, maximum: 500 } } }
