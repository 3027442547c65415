# Three services with a database each. See README.md.
# The ports are published on loopback, and Inorder and the databases refuse other subnets. Only
# therefore are fixed passwords and no tokens enough.
name: inorder-example

x-database: &database
  image: postgres:17
  command: [postgres, -c, hba_file=/etc/pg_hba.conf]
  restart: unless-stopped
  healthcheck:
    test: [CMD, pg_isready, --host=127.0.0.1]
    start_period: 60s
    start_interval: 500ms

x-spring: &spring
  restart: unless-stopped
  mem_limit: 1g
  # Handlers have 20 seconds to finish, requests have 30, and then the embedded node has 15 to stop.
  stop_grace_period: 80s
  environment:
    # The embedded node serves its feed on this port, and its console two above.
    INORDER_PORTS: 8081
    INORDER_HOST: 0.0.0.0
    INORDER_GUARDED: subnet
    SPRING_DATASOURCE_PASSWORD: example

services:
  order-service:
    <<: *spring
    build: {context: .., dockerfile: examples/Dockerfile, target: order-service}
    ports: ["127.0.0.1:${ORDER_PORT:-8091}:8080", "127.0.0.1:${CONSOLE_PORT:-8094}:8083"]
    depends_on:
      order-db: {condition: service_healthy}

  stock-service:
    <<: *spring
    build: {context: .., dockerfile: examples/Dockerfile, target: stock-service}
    ports: ["127.0.0.1:${STOCK_PORT:-8092}:8080"]
    depends_on:
      stock-db: {condition: service_healthy}

  payment-service:
    build: {context: .., dockerfile: examples/payment-service/Dockerfile}
    restart: unless-stopped
    stop_grace_period: 25s
    environment:
      DATABASE_URL: &payments postgres://payments:example@payment-db/payments
    ports: ["127.0.0.1:${PAYMENT_PORT:-8093}:8080"]
    depends_on:
      payment-node: {condition: service_healthy}

  payment-node:
    build: {context: .., target: node}
    restart: unless-stopped
    mem_limit: 512m
    stop_grace_period: 20s
    environment:
      DATABASE_URL: *payments
      ORDERS_URL: http://order-service:8081
    volumes:
      - ./payment-service/inorder.yaml:/var/lib/inorder/inorder.yaml:ro,z
      - ./payment-service/flows:/var/lib/inorder/flows:ro,z
    healthcheck:
      test: [CMD, bash, /opt/inorder/ready, "8083"]
      start_period: 3m
      start_interval: 500ms
    depends_on:
      payment-db: {condition: service_healthy}

  order-db:
    <<: *database
    environment: {POSTGRES_USER: orders, POSTGRES_PASSWORD: example}
    volumes: ["order-db:/var/lib/postgresql/data", &subnet-only "./pg_hba.conf:/etc/pg_hba.conf:ro,z"]

  stock-db:
    <<: *database
    environment: {POSTGRES_USER: stock, POSTGRES_PASSWORD: example}
    volumes: ["stock-db:/var/lib/postgresql/data", *subnet-only]

  payment-db:
    <<: *database
    environment: {POSTGRES_USER: payments, POSTGRES_PASSWORD: example}
    volumes: ["payment-db:/var/lib/postgresql/data", *subnet-only]

volumes:
  order-db:
  stock-db:
  payment-db:
