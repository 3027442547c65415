# Runs the producer, consumer and relay, with ports published on loopback only.
# Requires Docker 25 and Compose 2.20.2 or newer.
#
#   docker compose up --wait                           the three services, on SQLite
#   docker compose --profile observability up --wait   adds Prometheus and Grafana
#   docker compose --profile postgres up --wait        adds two replicas of each, on PostgreSQL
#
# Put local changes, such as tokens, in docker-compose.override.yml (see docs/deploy/security.md).
#
# Keep the databases on named volumes. Docker Desktop serves bind mounts through a network file
# system, where SQLite's locks and write-ahead log are unsafe, so the services refuse to use them.
name: inorder

x-container: &container
  restart: unless-stopped
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 512m
  pids_limit: 256
  logging: {driver: local}

x-program: &program
  <<: *container
  # A service gives up its stop after 15 seconds, and logs what it was waiting for.
  stop_grace_period: 20s
  read_only: true
  tmpfs: /tmp:size=16m,mode=1777,noexec,nosuid,nodev

# The revision is a label because a build argument would invalidate the cache on every commit.
x-build: &build
  context: .
  labels: {org.opencontainers.image.revision: "${REVISION:-unknown}"}

x-settings: &settings
  LOG_FORMAT: ${LOG_FORMAT:-json}
  LOG_LEVEL:
  JAVA_TOOL_OPTIONS:
  OTEL_EXPORTER_OTLP_ENDPOINT:
  OTEL_EXPORTER_OTLP_HEADERS:
  OTEL_TRACES_SAMPLER:
  OTEL_TRACES_SAMPLER_ARG:

# Without tokens, the services serve only this host and the containers of this network. Publishing on
# loopback is not enough: before version 28, Docker lets the host's neighbours reach such a port.
x-guarded: &guarded subnet

# The services register the flow types in this folder when they start. After changing it, run
# ./inorder types register or docker compose restart.
x-flows: &flows ./flows:/etc/inorder/flows:ro,z

x-health: &health
  start_period: 60s
  start_interval: 500ms
  interval: 10s
  timeout: 3s
  retries: 3

services:
  producer-service:
    <<: *program
    build: {<<: *build, target: producer-service}
    environment:
      <<: *settings
      PRODUCER_GUARDED: *guarded
      PRODUCER_FLOWS: /etc/inorder/flows
      PRODUCER_BACKLOG_LIMIT:
      PRODUCER_LEASE_MS:
      PRODUCER_RATE_LIMIT:
      PRODUCER_KEEP_DAYS:
      PRODUCER_RETENTION:
    ports: ["127.0.0.1:${PRODUCER_PORT:-8081}:8081"]
    volumes: ["producer-data:/var/lib/inorder", *flows]
    healthcheck:
      <<: *health
      test: [CMD, bash, /opt/inorder/ready, "8081"]

  consumer-service:
    <<: *program
    build: {<<: *build, target: consumer-service}
    environment:
      <<: *settings
      CONSUMER_GUARDED: *guarded
      CONSUMER_FLOWS: /etc/inorder/flows
      CONSUMER_APPLY:
      CONSUMER_SCHEMAS:
      CONSUMER_SOURCES:
      CONSUMER_INBOX_LIMIT:
      CONSUMER_FLOW_LIMIT:
      CONSUMER_RATE_LIMIT:
      CONSUMER_KEEP_DAYS:
      CONSUMER_RETENTION:
      # A path in the container. Mount the file in docker-compose.override.yml.
      CONSUMER_SUBSCRIPTIONS:
      # The default, loopback, is the consumer's own container.
      CONSUMER_KAFKA:
      CONSUMER_KAFKA_PROPERTIES:
      CONSUMER_WEBHOOK_HOSTS:
    ports: ["127.0.0.1:${CONSUMER_PORT:-8082}:8082"]
    volumes: ["consumer-data:/var/lib/inorder", *flows]
    healthcheck:
      <<: *health
      test: [CMD, bash, /opt/inorder/ready, "8082"]

  relay-worker:
    <<: *program
    build: {<<: *build, target: relay-worker}
    environment:
      <<: *settings
      RELAY_GUARDED: *guarded
      RELAY_PRODUCER_URL: http://producer-service:8081
      RELAY_CONSUMER_URL: http://consumer-service:8082
      RELAY_TRANSPORT:
      # Not a setting. It is handed on so that the relay refuses it, and does not default to HTTP.
      RELAY_ROAD:
      RELAY_KAFKA:
      RELAY_KAFKA_PROPERTIES:
      RELAY_TOPIC:
      RELAY_RATE_LIMIT:
    depends_on:
      producer-service: {condition: service_healthy}
      consumer-service: {condition: service_healthy}
    healthcheck:
      <<: *health
      test: [CMD, bash, /opt/inorder/ready, "8083"]

  # One stable port for any number of relays. A host port maps to a single container, and a port
  # range would assign a different port at each start.
  relay-port:
    <<: *container
    image: alpine/socat:1.8.0.3
    user: nobody
    read_only: true
    init: true
    # It hides the client's address from the service, so it must refuse other subnets itself.
    entrypoint:
      - sh
      - -c
      - exec socat "tcp4-listen:$$1,fork,reuseaddr,range=$$(hostname):255.255.255.0" "tcp:$$0:$$1"
    command: [relay-worker, "8083"]
    ports: ["127.0.0.1:${RELAY_PORT:-8083}:8083"]

  # Two replicas of each service, independent of the three above and on separate ports. Replicas
  # share a DNS name, so each connection goes to one of them.
  producers:
    extends: producer-service
    profiles: [postgres]
    deploy: &two {replicas: 2}
    environment:
      PRODUCER_DB: jdbc:postgresql://producer-postgres/postgres?user=postgres
    ports: !reset []
    volumes: !override [*flows]
    depends_on:
      producer-postgres: {condition: service_healthy}

  consumers:
    extends: consumer-service
    profiles: [postgres]
    deploy: *two
    environment:
      CONSUMER_DB: jdbc:postgresql://consumer-postgres/postgres?user=postgres
    ports: !reset []
    volumes: !override [*flows]
    depends_on:
      consumer-postgres: {condition: service_healthy}

  relays:
    extends: relay-worker
    profiles: [postgres]
    deploy: *two
    environment:
      RELAY_PRODUCER_URL: http://producers:8081
      RELAY_CONSUMER_URL: http://consumers:8082
      # Each producer needs its own topic.
      RELAY_TOPIC: ${RELAYS_TOPIC:-inorder-postgres}
    depends_on: !override
      producers: {condition: service_healthy}
      consumers: {condition: service_healthy}

  producers-port:
    extends: relay-port
    profiles: [postgres]
    command: [producers, "8081"]
    ports: !override ["127.0.0.1:${PRODUCERS_PORT:-8181}:8081"]

  consumers-port:
    extends: relay-port
    profiles: [postgres]
    command: [consumers, "8082"]
    ports: !override ["127.0.0.1:${CONSUMERS_PORT:-8182}:8082"]

  relays-port:
    extends: relay-port
    profiles: [postgres]
    command: [relays, "8083"]
    ports: !override ["127.0.0.1:${RELAYS_PORT:-8183}:8083"]

  # The producer and the consumer each have their own PostgreSQL server.
  producer-postgres: &postgres
    restart: unless-stopped
    logging: {driver: local}
    profiles: [postgres]
    image: postgres:17
    shm_size: 128m
    environment:
      # No password: it accepts only this network's subnet, and no port is published.
      POSTGRES_HOST_AUTH_METHOD: trust
    command: [postgres, -c, hba_file=/etc/pg_hba.conf]
    volumes:
      - producer-postgres:/var/lib/postgresql/data
      - &subnet-only ./build/pg_hba.conf:/etc/pg_hba.conf:ro,z
    healthcheck:
      <<: *health
      test: [CMD, pg_isready, --host=127.0.0.1, --username=postgres]

  consumer-postgres:
    <<: *postgres
    volumes: ["consumer-postgres:/var/lib/postgresql/data", *subnet-only]

  prometheus:
    <<: *container
    profiles: [observability]
    image: prom/prometheus:v3.5.0
    read_only: true
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
      - --storage.tsdb.retention.size=2GB
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]
    volumes:
      - ./observability/prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus

  grafana:
    <<: *container
    profiles: [observability]
    image: grafana/grafana:12.3.1
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_AUTH_BASIC_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/inorder.json
      # No telemetry, update checks or plugin downloads.
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    volumes:
      - ./observability/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./observability/grafana/dashboards:/etc/grafana/dashboards:ro
    depends_on: [prometheus]

volumes:
  producer-data:
  consumer-data:
  producer-postgres:
  consumer-postgres:
  prometheus-data:
