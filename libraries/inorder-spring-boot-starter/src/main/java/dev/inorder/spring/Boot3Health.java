package dev.inorder.spring;

import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/**
 * Down while a subscription cannot take events or the embedded node is not ready, with the health
 * classes of Spring Boot 3.
 */
record Boot3Health(Supplier<Map<String, String>> parts) implements HealthIndicator {
  @Override
  public Health health() {
    var states = parts.get();
    boolean isUp = states.values().stream().allMatch(HandlerWorkers.RUNNING::equals);
    return (isUp ? Health.up() : Health.down()).withDetails(states).build();
  }
}
