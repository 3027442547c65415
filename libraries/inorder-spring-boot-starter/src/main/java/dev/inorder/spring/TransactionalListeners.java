package dev.inorder.spring;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListenerMethodAdapter;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Refuses appends from a {@code BEFORE_COMMIT} listener. Spring silently drops such a listener's
 * call if its event is published during the commit, which would leave a row without its event.
 */
record TransactionalListeners(ConfigurableListableBeanFactory beans)
    implements EventListenerFactory, Ordered {
  private static final String REMEDY = "Append directly, or from an @EventListener";
  private static final ScopedValue<String> RUNNING = ScopedValue.newInstance();

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean supportsMethod(Method method) {
    var listener =
        AnnotatedElementUtils.findMergedAnnotation(method, TransactionalEventListener.class);
    return listener != null && listener.phase() == TransactionPhase.BEFORE_COMMIT;
  }

  @Override
  public ApplicationListener<?> createApplicationListener(
      String bean, Class<?> type, Method method) {
    var name = type.getName() + "." + method.getName();
    return new TransactionalApplicationListenerMethodAdapter(bean, type, method) {
      @Override
      public void onApplicationEvent(ApplicationEvent event) {
        if (JoinedTransaction.isCommitting() && dependsOnOutbox(bean)) {
          throw new InvalidDataAccessApiUsageException(
              "Spring would never call the BEFORE_COMMIT listener %s, which can append, because its event is published during the commit. %s"
                  .formatted(name, REMEDY));
        }
        super.onApplicationEvent(event);
      }

      @Override
      public void processEvent(ApplicationEvent event) {
        ScopedValue.where(RUNNING, name).run(() -> super.processEvent(event));
      }
    };
  }

  static void refuseIfRunning() {
    if (RUNNING.isBound()) {
      throw new InvalidDataAccessApiUsageException(
          "%s appends from a BEFORE_COMMIT listener, whose calls Spring can drop or delay. %s"
              .formatted(RUNNING.get(), REMEDY));
    }
  }

  private boolean dependsOnOutbox(String bean) {
    beans.getBean(bean); // A lazy bean has no known dependencies before it exists.
    Set<String> users = new HashSet<>();
    var next = new ArrayDeque<>(List.of(beans.getBeanNamesForType(InorderOutbox.class)));
    while (!next.isEmpty()) {
      var name = next.pop();
      if (users.add(name)) {
        next.addAll(List.of(beans.getDependentBeans(name)));
      }
    }
    return users.contains(bean);
  }
}
