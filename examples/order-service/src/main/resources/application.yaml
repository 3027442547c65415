spring:
  application.name: orders
  datasource: { url: "jdbc:postgresql://order-db/orders", username: orders }
  sql.init.mode: always
  mvc.problemdetails.enabled: true

inorder:
  upstreams:
    stock:    { url: "http://stock-service:8081", from: beginning }
    payments: { url: "http://payment-node:8081", from: beginning }

management:
  tracing.sampling.probability: 1
  otlp.metrics.export.enabled: false
