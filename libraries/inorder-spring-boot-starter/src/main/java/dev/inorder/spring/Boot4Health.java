package dev.inorder.spring;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Down while a subscription cannot take events, with the health classes of Spring Boot 4. */
record Boot4Health(HandlerWorkers workers) implements HealthIndicator {
  @Override
  public Health health() {
    var states = workers.states();
    boolean isUp = states.values().stream().allMatch(HandlerWorkers.RUNNING::equals);
    return (isUp ? Health.up() : Health.down()).withDetails(states).build();
  }
}
