package dev.inorder.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Knows which classes have {@link InorderHandler} methods. It sees each bean before anything wraps
 * it, and refuses one whose methods {@link HandlerScanner} has not found.
 */
final class HandlerClasses implements BeanPostProcessor, PriorityOrdered {
  private final Map<Class<?>, Set<Method>> methods = new ConcurrentHashMap<>();
  private final Map<Class<?>, String> created = new ConcurrentHashMap<>();
  private final Set<Class<?>> found = ConcurrentHashMap.newKeySet();
  private final Set<String> foundNames = ConcurrentHashMap.newKeySet();
  private volatile boolean isComplete;

  static Class<?> of(Object bean) {
    return ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
  }

  Set<Method> methods(Class<?> type) {
    return methods.computeIfAbsent(type, HandlerClasses::search);
  }

  private static Set<Method> search(Class<?> type) {
    if (!AnnotationUtils.isCandidateClass(type, InorderHandler.class)) {
      return Set.of();
    }
    try {
      return MethodIntrospector.selectMethods(
          type,
          (ReflectionUtils.MethodFilter)
              method -> AnnotatedElementUtils.hasAnnotation(method, InorderHandler.class));
    } catch (IllegalStateException | LinkageError e) {
      // Library beans may have methods whose optional parameter types cannot be loaded.
      LogFactory.getLog(HandlerClasses.class)
          .warn("Cannot search %s for @InorderHandler methods: %s".formatted(type.getName(), e));
      return Set.of();
    }
  }

  void found(Class<?> type, String name) {
    found.add(type);
    foundNames.add(name);
  }

  /** From now on, a bean with further handlers would come too late for its events. */
  void complete() {
    isComplete = true;
    created.forEach(this::requireFound);
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    var type = of(bean);
    if (!methods(type).isEmpty()) {
      created.put(type, name);
      if (isComplete) {
        requireFound(type, name);
      }
    }
    return bean;
  }

  /** The product of a {@code FactoryBean} gets only this call. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    return postProcessBeforeInitialization(bean, name);
  }

  private void requireFound(Class<?> type, String name) {
    // Under the same name, a wrapper or a test's spy may stand in for the class.
    if (!found.contains(type) && !foundNames.contains(name)) {
      throw new IllegalStateException(
          "Bean %s has @InorderHandler methods in %s that would never be called. Make it a top-level singleton that exists at the start, and wrap it only in Spring's proxies"
              .formatted(name, type.getName()));
    }
  }
}
