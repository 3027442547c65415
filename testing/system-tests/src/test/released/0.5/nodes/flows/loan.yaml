type: loan
initial: new
states:
  new:     { on: { opened: open } }
  open:    { on: { noted: open, offered: offered, lent: lent } }
  offered: { on: { lent: lent, expired: closed }, after: { 1h: expired } }
  lent:    { on: { expired: closed }, after: { 36500d: expired } }
  closed:  { final: true }
projection: merge
