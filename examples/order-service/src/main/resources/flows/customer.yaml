# Personal data has a flow of its own, so erasing it leaves the customer's orders intact.
type: customer
events:
  saved:
    1:
      required: [customer, email]
      properties: { customer: { type: integer }, email: { type: string } }
