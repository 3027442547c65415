package dev.inorder.spring;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Finds the {@link InorderHandler} methods of all beans. A factory may return a subclass of the
 * type that it declares, so its bean is created to find out, even if it is lazy. Beans that ask to
 * be created on demand are left alone in an application that has no other handler.
 */
final class HandlerScanner {
  private final ConfigurableListableBeanFactory root;
  private final HandlerClasses classes;
  private final PayloadMapper mapper;
  private final HandlerTransactions transactions;
  private final Map<String, Subscription> subscriptions = new TreeMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<List<Object>> added = new HashSet<>();
  private final List<IllegalStateException> unsearched = new ArrayList<>();

  HandlerScanner(ConfigurableListableBeanFactory beans, SpringTransactions transactions) {
    this.root = beans;
    this.classes = beans.getBean(HandlerClasses.class);
    this.mapper = PayloadMapper.of(beans);
    this.transactions = new HandlerTransactions(beans, transactions);
  }

  /** Finds the handlers that Spring knows of without creating other beans. */
  Map<String, Subscription> scanDeclared() {
    for (var name : root.getBeanNamesForType(Object.class)) {
      scanDeclared(root, name);
    }
    return subscriptions;
  }

  /** Finds all handlers, also in parent contexts that have no workers of their own, or throws. */
  Map<String, Subscription> scanAll() {
    List<Runnable> onDemand = new ArrayList<>();
    BeanFactory next = root;
    while (next instanceof ConfigurableListableBeanFactory beans
        && (beans.equals(root) || beans.getBeanNamesForType(HandlerWorkers.class).length == 0)) {
      for (var found : beans.getBeanNamesForType(Object.class)) {
        var name = BeanFactoryUtils.transformedBeanName(found);
        if (isOnDemand(beans, target(beans, name))) {
          scanDeclared(beans, name);
          onDemand.add(() -> scan(beans, name));
        } else {
          scan(beans, name);
        }
      }
      next = beans.getParentBeanFactory();
    }
    if (!subscriptions.isEmpty()) {
      onDemand.forEach(Runnable::run);
    }
    for (var failure : unsearched) {
      // Without a wildcard, the events of a missed handler fail or wait, and are not lost.
      if (subscriptions.values().stream().anyMatch(Subscription::hasWildcard)) {
        throw failure;
      }
      LogFactory.getLog(HandlerScanner.class).warn(failure.getMessage(), failure.getCause());
    }
    classes.complete();
    return subscriptions;
  }

  private void scan(ConfigurableListableBeanFactory beans, String name) {
    if (ScopedProxyUtils.isScopedTarget(name)) {
      return;
    }
    if (beans.isFactoryBean(name)) {
      scanDeclared(beans, BeanFactory.FACTORY_BEAN_PREFIX + name);
    }
    var target = target(beans, name);
    if (!mayHideItsClass(beans, target)) {
      scanDeclared(beans, name);
      return;
    }
    Object bean;
    try {
      bean = beans.getBean(target);
    } catch (BeansException | IllegalStateException e) {
      // Other beans may need arguments or a request. HandlerClasses sees them once they exist.
      if (!beans.containsBeanDefinition(target)
          || beans.getMergedBeanDefinition(target).isSingleton()) {
        unsearched.add(
            new IllegalStateException(
                "Cannot create bean %s to search it for @InorderHandler methods".formatted(name),
                e));
      }
      scanDeclared(beans, name);
      return;
    }
    add(beans, name, HandlerClasses.of(bean));
  }

  /** Whether a bean does not exist yet, and has a scope or {@code @Lazy} of its own. */
  private static boolean isOnDemand(ConfigurableListableBeanFactory beans, String name) {
    if (beans.containsSingleton(name) || !beans.containsBeanDefinition(name)) {
      return false;
    }
    return !beans.getMergedBeanDefinition(name).isSingleton()
        || (beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
            && Stream.of(definition.getMetadata(), definition.getFactoryMethodMetadata())
                .anyMatch(on -> on != null && on.isAnnotated(Lazy.class.getName())));
  }

  /** The bean behind a scoped proxy, or else the bean itself. */
  private static String target(ConfigurableListableBeanFactory beans, String name) {
    var scoped = ScopedProxyUtils.getTargetBeanName(name);
    return beans.containsLocalBean(scoped) ? scoped : name;
  }

  private static boolean mayHideItsClass(ConfigurableListableBeanFactory beans, String name) {
    if (beans.containsSingleton(name) || beans.isFactoryBean(name)) {
      return true;
    }
    if (!(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
      return true;
    }
    var type = beans.getType(name);
    var factory = definition.getResolvedFactoryMethod();
    return (definition.getFactoryMethodName() != null || definition.getInstanceSupplier() != null)
        && (type == null || !Modifier.isFinal(type.getModifiers()))
        && (factory == null
            || !factory.getDeclaringClass().getName().startsWith("org.springframework."));
  }

  private void scanDeclared(ConfigurableListableBeanFactory beans, String name) {
    var type =
        ScopedProxyUtils.isScopedTarget(name)
            ? null
            : name.startsWith(BeanFactory.FACTORY_BEAN_PREFIX)
                ? beans.getType(name)
                : AutoProxyUtils.determineTargetClass(beans, target(beans, name));
    if (type != null) {
      add(beans, name, ClassUtils.getUserClass(type));
    }
  }

  private void add(ConfigurableListableBeanFactory beans, String name, Class<?> type) {
    var methods = classes.methods(type);
    // A prototype is a new object each time that it is asked for.
    if (methods.isEmpty() || !added.add(List.of(beans, name))) {
      return;
    }
    var bean = beans.getBean(name);
    if (!seen.add(bean)) {
      return;
    }
    classes.found(type, name);
    for (var method : methods) {
      var annotation =
          Objects.requireNonNull(
              AnnotatedElementUtils.findMergedAnnotation(method, InorderHandler.class));
      var handler = new HandlerMethod(bean, type, method, mapper);
      transactions.requireJoining(handler, method, type);
      subscriptions
          .computeIfAbsent(resolve(annotation.subscription()), Subscription::new)
          .add(handler, annotation, this::resolve);
    }
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(root.resolveEmbeddedValue(text), "");
  }
}
