name: branch
database: ${DATABASE_URL:-}
flows: flows
ports: 0
retention: ${RETENTION:-36500d}
kafka: ${KAFKA}
upstreams:
  branch: { from: beginning }
subscriptions:
  events: { kinds: [loan.*], from: beginning, kafka: { topic: "branch.{type}", timeout_ms: 5000 } }
