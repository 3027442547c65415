# The order service, the stock service, their two databases and Inorder. See README.md.
# All ports are published on loopback only, which is why fixed passwords and no tokens are enough.
name: inorder-example

x-database: &database
  image: postgres:17
  restart: unless-stopped
  healthcheck:
    test: [CMD, pg_isready, --host=127.0.0.1, --username=postgres]
    start_period: 60s
    start_interval: 500ms

# Grants an application the right to call Inorder's functions, once they exist.
x-grants: &grants
  image: postgres:17
  command: [psql, --set=ON_ERROR_STOP=1, --file=/grants.sql]

x-application: &application
  restart: unless-stopped
  mem_limit: 768m

services:
  order-db:
    <<: *database
    environment: {POSTGRES_DB: orders, POSTGRES_PASSWORD: example}
    ports: ["127.0.0.1:${ORDER_DB_PORT:-5491}:5432"]
    volumes:
      - order-db:/var/lib/postgresql/data
      - ./order-service/db/setup.sql:/docker-entrypoint-initdb.d/setup.sql:ro,z

  producer-service:
    extends: {file: ../docker-compose.yml, service: producer-service}
    environment:
      PRODUCER_DB: jdbc:postgresql://order-db/orders?user=inorder_producer&password=example&currentSchema=outbox
    volumes: !override ["./flows:/etc/inorder/flows:ro,z"]
    depends_on:
      order-db: {condition: service_healthy}

  order-grants:
    <<: *grants
    environment: {PGHOST: order-db, PGDATABASE: orders, PGUSER: postgres, PGPASSWORD: example}
    volumes: ["./order-service/db/grants.sql:/grants.sql:ro,z"]
    depends_on:
      producer-service: {condition: service_healthy}

  order-service:
    <<: *application
    build: {context: .., dockerfile: examples/Dockerfile, target: order-service}
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://order-db/orders
    ports: ["127.0.0.1:${ORDER_PORT:-8091}:8080"]
    depends_on:
      order-grants: {condition: service_completed_successfully}

  relay-worker:
    extends: {file: ../docker-compose.yml, service: relay-worker}
    ports: ["127.0.0.1:${RELAY_PORT:-8083}:8083"]

  stock-db:
    <<: *database
    environment: {POSTGRES_DB: stock, POSTGRES_PASSWORD: example}
    ports: ["127.0.0.1:${STOCK_DB_PORT:-5492}:5432"]
    volumes:
      - stock-db:/var/lib/postgresql/data
      - ./stock-service/db/setup.sql:/docker-entrypoint-initdb.d/setup.sql:ro,z

  consumer-service:
    extends: {file: ../docker-compose.yml, service: consumer-service}
    environment:
      CONSUMER_DB: jdbc:postgresql://stock-db/stock?user=inorder_consumer&password=example&currentSchema=inbox
      CONSUMER_SUBSCRIPTIONS: /etc/inorder/subscriptions.yaml
    volumes: !override
      - ./flows:/etc/inorder/flows:ro,z
      - ./stock-service/subscriptions.yaml:/etc/inorder/subscriptions.yaml:ro,z
    depends_on:
      stock-db: {condition: service_healthy}

  stock-grants:
    <<: *grants
    environment: {PGHOST: stock-db, PGDATABASE: stock, PGUSER: postgres, PGPASSWORD: example}
    volumes: ["./stock-service/db/grants.sql:/grants.sql:ro,z"]
    depends_on:
      consumer-service: {condition: service_healthy}

  stock-service:
    <<: *application
    build: {context: .., dockerfile: examples/Dockerfile, target: stock-service}
    environment:
      SPRING_DATASOURCE_URL: jdbc:postgresql://stock-db/stock
    ports: ["127.0.0.1:${STOCK_PORT:-8092}:8080"]
    depends_on:
      stock-grants: {condition: service_completed_successfully}

volumes:
  order-db:
  stock-db:
