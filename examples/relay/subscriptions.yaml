stock:
  kinds: [order.*]
