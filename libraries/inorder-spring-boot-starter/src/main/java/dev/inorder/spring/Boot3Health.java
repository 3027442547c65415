package dev.inorder.spring;

import java.util.function.Supplier;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** The {@link HealthReport}, with the health classes of Spring Boot 3. */
record Boot3Health(Supplier<HealthReport> reports) implements HealthIndicator {
  @Override
  public Health health() {
    var report = reports.get();
    return (report.isUp() ? Health.up() : Health.down()).withDetails(report.details()).build();
  }
}
