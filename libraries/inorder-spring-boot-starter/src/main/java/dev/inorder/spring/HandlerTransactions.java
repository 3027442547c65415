package dev.inorder.spring;

import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NEVER;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.util.StringUtils;

/** Refuses handlers whose annotations take them out of the transaction that took their event. */
record HandlerTransactions(ConfigurableListableBeanFactory beans, SpringTransactions transactions) {
  private static final Set<Integer> LEAVING =
      Set.of(PROPAGATION_REQUIRES_NEW, PROPAGATION_NOT_SUPPORTED, PROPAGATION_NEVER);
  private static final Set<String> ASYNCHRONOUS =
      Set.of(
          "org.springframework.scheduling.annotation.Async",
          "jakarta.ejb.Asynchronous",
          "jakarta.enterprise.concurrent.Asynchronous");

  void requireJoining(HandlerMethod handler, Method method, Class<?> type) {
    handler.require(
        !isAsynchronous(method) && !isAsynchronous(type),
        "must not be @Async, because it would leave the transaction that took the event");
    var attributes = new AnnotationTransactionAttributeSource(false);
    attributes.setEmbeddedValueResolver(new EmbeddedValueResolver(beans));
    var attribute = attributes.getTransactionAttribute(method, type);
    if (attribute != null) {
      handler.require(
          !LEAVING.contains(attribute.getPropagationBehavior()),
          "has a @Transactional propagation that leaves the transaction that took the event");
      handler.require(
          manager(attribute.getQualifier(), type).map(transactions::isSharedWith).orElse(true),
          "is @Transactional with another transaction manager than the primary one, which takes its events, so its writes could be repeated");
    }
  }

  private static boolean isAsynchronous(AnnotatedElement element) {
    var annotations = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
    return ASYNCHRONOUS.stream().anyMatch(annotations::isPresent);
  }

  /** Chooses in the order of Spring's {@code TransactionAspectSupport}; empty for the primary. */
  private Optional<TransactionManager> manager(@Nullable String qualifier, Class<?> type) {
    if (StringUtils.hasText(qualifier)) {
      return Optional.of(qualified(qualifier));
    }
    var ofClass = BeanFactoryAnnotationUtils.getQualifierValue(type);
    try {
      return StringUtils.hasText(ofClass) ? Optional.of(qualified(ofClass)) : configured();
    } catch (NoSuchBeanDefinitionException e) {
      // A class's qualifier need not name a transaction manager.
      return configured();
    }
  }

  private TransactionManager qualified(String qualifier) {
    return BeanFactoryAnnotationUtils.qualifiedBeanOfType(
        beans, TransactionManager.class, qualifier);
  }

  private Optional<TransactionManager> configured() {
    return Optional.ofNullable(
            beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique())
        .map(TransactionManagementConfigurer::annotationDrivenTransactionManager);
  }
}
