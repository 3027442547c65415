# The producer, the relay and the consumer between two databases. See README.md.
# The ports are published on loopback, and Inorder and the databases refuse other subnets. Only
# therefore are fixed passwords and no tokens enough.
name: inorder-relay-example

x-database: &database
  image: postgres:17
  command: [postgres, -c, hba_file=/etc/pg_hba.conf]
  restart: unless-stopped
  healthcheck:
    test: [CMD, pg_isready, --host=127.0.0.1]
    start_period: 60s
    start_interval: 500ms

services:
  order-db:
    <<: *database
    environment: {POSTGRES_USER: orders, POSTGRES_PASSWORD: example}
    ports: ["127.0.0.1:${ORDER_DB_PORT:-5491}:5432"]
    volumes:
      - ./orders.sql:/docker-entrypoint-initdb.d/orders.sql:ro,z
      - &subnet-only ../pg_hba.conf:/etc/pg_hba.conf:ro,z

  producer-service:
    extends: {file: ../../docker-compose.yml, service: producer-service}
    environment:
      PRODUCER_DB: postgres://orders:example@order-db/orders?schema=outbox
    volumes: !override ["./flows:/etc/inorder/flows:ro,z"]
    depends_on:
      order-db: {condition: service_healthy}

  relay-worker:
    extends: {file: ../../docker-compose.yml, service: relay-worker}
    ports: ["127.0.0.1:${RELAY_PORT:-8083}:8083"]

  consumer-service:
    extends: {file: ../../docker-compose.yml, service: consumer-service}
    environment:
      CONSUMER_DB: postgres://stock:example@stock-db/stock?schema=inbox
      CONSUMER_SUBSCRIPTIONS: /etc/inorder/subscriptions.yaml
    volumes: !override
      - ./flows:/etc/inorder/flows:ro,z
      - ./subscriptions.yaml:/etc/inorder/subscriptions.yaml:ro,z
    depends_on:
      stock-db: {condition: service_healthy}

  stock-db:
    <<: *database
    environment: {POSTGRES_USER: stock, POSTGRES_PASSWORD: example}
    ports: ["127.0.0.1:${STOCK_DB_PORT:-5492}:5432"]
    volumes: ["./stock.sql:/docker-entrypoint-initdb.d/stock.sql:ro,z", *subnet-only]
