stock:
  kinds: [order.*]
  from: beginning
