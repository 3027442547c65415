name: library
database: ${DATABASE_URL:-}
connections: 6
flows: flows
ports: { producer: "${LIBRARY_PORT}", consumer: 0, console: 0 }
retention: ${RETENTION:-36500d}
tokens:
  operate: operate-0123456789
  write: [operate-0123456789, write-0123456789ab]
  feed:
    billing: { token: billing-0123456789, types: [loan] }
    archive: archive-0123456789
    late: late-0123456789abc
