package dev.inorder.spring;

import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;

/** Down while a subscription cannot take events, with the health classes of Spring Boot 3. */
record Boot3Health(HandlerWorkers workers) implements HealthIndicator {
  @Override
  public Health health() {
    var states = workers.states();
    boolean isUp = states.values().stream().allMatch(HandlerWorkers.RUNNING::equals);
    return (isUp ? Health.up() : Health.down()).withDetails(states).build();
  }
}
