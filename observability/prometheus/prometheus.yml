# What Prometheus scrapes and watches, as `docker compose --profile observability up` starts it.
global:
  scrape_interval: 5s
  evaluation_interval: 5s

rule_files: [alerts.yml]

# For a node, scrape its producer's port as producer-service and its consumer's as consumer-service.
# Give both targets the label `service`, so that alerts and panels name the node:
#   static_configs:
#     - {targets: ["orders:8081"], labels: {service: orders}}
scrape_configs:
  - job_name: producer-service
    static_configs:
      - targets: ["producer-service:8081"]
  - job_name: consumer-service
    static_configs:
      - targets: ["consumer-service:8082"]
  - job_name: relay-worker
    # However many relays there are, each is a target of its own.
    dns_sd_configs:
      - names: [relay-worker]
        type: A
        port: 8083
        refresh_interval: 10s
