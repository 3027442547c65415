name: billing
database: ${DATABASE_URL:-}
flows: flows
ports: 0
retention: ${RETENTION:-36500d}
upstreams:
  library:
    url: http://127.0.0.1:${LIBRARY_PORT}
    token: ${BILLING_TOKEN:-billing-0123456789}
    types: [loan]
    from: beginning
subscriptions:
  x-webhook: &webhook
    url: http://${WEBHOOK_HOST:-127.0.0.1:22099}/notify
    secrets: [whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw]
  notify: { kinds: [loan.*, loan.@erased], from: beginning, webhook: *webhook }
