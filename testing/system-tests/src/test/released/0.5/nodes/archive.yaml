name: archive
database: ${DATABASE_URL:-}
ports: 0
upstreams:
  library: { url: "127.0.0.1:${LIBRARY_PORT}", token: archive-0123456789, from: beginning }
