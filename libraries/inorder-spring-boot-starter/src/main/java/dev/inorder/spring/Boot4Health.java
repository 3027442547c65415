package dev.inorder.spring;

import java.util.function.Supplier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** The {@link HealthReport}, with the health classes of Spring Boot 4. */
record Boot4Health(Supplier<HealthReport> reports) implements HealthIndicator {
  @Override
  public Health health() {
    var report = reports.get();
    return (report.isUp() ? Health.up() : Health.down()).withDetails(report.details()).build();
  }
}
