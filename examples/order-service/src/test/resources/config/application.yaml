# The test kit keeps the outbox in memory, so these tests need no PostgreSQL.
spring.datasource.url: jdbc:h2:mem:test;MODE=PostgreSQL
