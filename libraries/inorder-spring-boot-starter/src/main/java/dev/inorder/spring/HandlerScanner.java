package dev.inorder.spring;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the {@link InorderHandler} methods of all beans, also of lazy ones. */
record HandlerScanner(ConfigurableListableBeanFactory beans, PayloadMapper mapper) {
  private static final System.Logger LOG = System.getLogger(HandlerScanner.class.getName());

  Map<String, Subscription> scan() {
    Map<String, Subscription> subscriptions = new TreeMap<>();
    for (var beanName : beans.getBeanNamesForType(Object.class)) {
      for (var method : methods(beanName)) {
        var annotation =
            Objects.requireNonNull(
                AnnotatedElementUtils.findMergedAnnotation(method, InorderHandler.class));
        var name =
            Objects.requireNonNullElse(beans.resolveEmbeddedValue(annotation.subscription()), "");
        subscriptions
            .computeIfAbsent(name, Subscription::new)
            .add(new HandlerMethod(beans.getBean(beanName), method, mapper), annotation.kinds());
      }
    }
    return subscriptions;
  }

  private Set<Method> methods(String beanName) {
    var type =
        ScopedProxyUtils.isScopedTarget(beanName)
            ? null
            : AutoProxyUtils.determineTargetClass(beans, beanName);
    if (type == null || !AnnotationUtils.isCandidateClass(type, InorderHandler.class)) {
      return Set.of();
    }
    try {
      return MethodIntrospector.selectMethods(
          type,
          (ReflectionUtils.MethodFilter)
              method -> AnnotatedElementUtils.hasAnnotation(method, InorderHandler.class));
    } catch (IllegalStateException | LinkageError e) {
      // Library beans may have methods whose optional parameter types cannot be loaded.
      LOG.log(System.Logger.Level.DEBUG, "Cannot search bean " + beanName + " for handlers", e);
      return Set.of();
    }
  }
}
