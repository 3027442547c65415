package dev.inorder.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.function.Predicate.not;

import dev.inorder.client.Worker;
import dev.inorder.spring.internal.ApplicationDatabase;
import dev.inorder.spring.internal.Declarations;
import dev.inorder.spring.internal.NodeHealth;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Declares the subscriptions before any worker starts, and before the application can append what
 * one that starts now would leave out.
 */
final class SubscriptionDeclarations implements Declarations, SmartLifecycle {
  private static final int WAIT_SECONDS = 10;

  private final ListableBeanFactory beans;
  private volatile boolean isRunning;

  SubscriptionDeclarations(ListableBeanFactory beans) {
    this.beans = beans;
  }

  /** The workers are not injected, because Spring would then start them before this. */
  private Map<String, Worker.Builder> declarable() {
    return beans.getBean(HandlerWorkers.class).declarable();
  }

  @Override
  public void declare() {
    declare(declarable());
  }

  @Override
  public void declareFromNow() {
    var builders = declarable();
    builders.keySet().removeIf(not(beans.getBean(HandlerWorkers.class)::startsNow));
    declare(builders);
  }

  private static void declare(Map<String, Worker.Builder> builders) {
    builders.forEach((name, builder) -> {
      try {
        builder.declare();
      } catch (Exception e) {
        throw new IllegalStateException(
            "Cannot declare subscription %s: %s".formatted(name, e.getMessage()), e);
      }
    });
  }

  @Override
  public Set<String> kinds() {
    return beans.getBean(HandlerWorkers.class).kinds();
  }

  /** Beside a node, the application also starts while its database is down. */
  @Override
  public void start() {
    isRunning = true;
    // An embedded node calls declare itself.
    if (beans.getBeanNamesForType(NodeHealth.class).length > 0 || declarable().isEmpty()) {
      return;
    }
    var task = new FutureTask<>(() -> declare(), true);
    Thread.ofPlatform().name("inorder-declare").daemon().start(task);
    try {
      task.get(WAIT_SECONDS, SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      if (NestedExceptionUtils.getMostSpecificCause(e) instanceof ApplicationDatabase.NotPostgres) {
        // Appends and running handlers report this themselves.
        return;
      }
      LogFactory.getLog(SubscriptionDeclarations.class)
          .warn(
              "The subscriptions are not declared yet, and their workers will keep trying: "
                  + NestedExceptionUtils.getMostSpecificCause(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void stop() {
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
