spring:
  application.name: stock
  datasource: { url: "jdbc:postgresql://stock-db/stock", username: stock }
  sql.init.mode: always
  mvc.problemdetails.enabled: true

inorder:
  embedded.own-events: false
  upstreams:
    # Without the type customer, no personal data reaches this service.
    orders: { url: "http://order-service:8081", types: [order], from: beginning }

management:
  tracing.sampling.probability: 1
  otlp.metrics.export.enabled: false
