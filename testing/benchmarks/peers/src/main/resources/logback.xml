<!-- Standard output is reserved for the line that tells the benchmark that the peer is ready. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%level %logger: %msg%n</pattern></encoder>
  </appender>
  <!-- It reports every suspension between turns as a clock leap. -->
  <logger name="com.zaxxer.hikari.pool.HikariPool" level="ERROR" />
  <!-- It warns of each new database, and of the timeouts that a suspension causes. -->
  <logger name="dev.inorder.node" level="ERROR" />
  <root level="WARN"><appender-ref ref="stderr" /></root>
</configuration>
