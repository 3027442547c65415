package dev.inorder.spring;

import static java.util.concurrent.TimeUnit.SECONDS;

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
 * Declares the subscriptions before the application can append, because one gets no history of a
 * kind that is added.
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
    declarable()
        .forEach((name, builder) -> {
          try {
            builder.declare();
          } catch (Exception e) {
            throw new IllegalStateException("Cannot declare subscription " + name, e);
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
    var task = new FutureTask<>(this::declare, true);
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
              "The subscriptions are not declared yet, so they do not get events of new kinds until their workers reach the database: "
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
