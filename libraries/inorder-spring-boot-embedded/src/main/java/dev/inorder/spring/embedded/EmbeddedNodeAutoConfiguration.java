package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.spring.InorderAutoConfiguration;
import dev.inorder.spring.internal.ApplicationDatabase;
import dev.inorder.spring.internal.Declarations;
import dev.inorder.spring.internal.UnknownProperties;
import dev.inorder.spring.internal.Wakeups;
import jakarta.servlet.DispatcherType;
import java.util.EnumSet;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Runs a node on the database of the application's primary transaction manager. The keys of a
 * node's file are properties under {@code inorder}.
 */
@AutoConfiguration(after = InorderAutoConfiguration.class)
@ConditionalOnProperty(name = "inorder.embedded.enabled", matchIfMissing = true)
public final class EmbeddedNodeAutoConfiguration {
  EmbeddedNodeAutoConfiguration(Environment environment) {
    UnknownProperties.refuse(environment, EmbeddedProperties.PREFIX, EmbeddedProperties.class);
  }

  @Bean
  static NodeWarmUp inorderWarmUp() {
    return new NodeWarmUp();
  }

  @Bean
  ApplicationListener<ApplicationStartedEvent> inorderStartListener(
      ObjectProvider<EmbeddedNode> node) {
    return event -> node.getObject().applicationStarted();
  }

  /**
   * After Flyway and Liquibase, also with lazy initialisation, because they may create its schemas.
   */
  @Bean
  @DependsOnDatabaseInitialization
  EmbeddedNode inorderNode(
      ApplicationContext context,
      ApplicationDatabase database,
      Declarations declarations,
      Wakeups wakeups) {
    return new EmbeddedNode(context, database, declarations, wakeups);
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  static class OnServlets {
    @Bean
    NodeServlets inorderServlets(Environment environment, ObjectProvider<EmbeddedNode> node) {
      return NodeServlets.ofApplication(environment, node);
    }

    @Bean
    @ConditionalOnClass(
        name = "org.springframework.security.web.servlet.util.matcher.MvcRequestMatcher")
    FilterRegistrationBean<SingleServletView> inorderSingleServletView(Environment environment) {
      var filter = new FilterRegistrationBean<>(new SingleServletView());
      filter.setEnabled(!EmbeddedProperties.of(environment).mounts().isEmpty());
      filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
      filter.setDispatcherTypes(EnumSet.allOf(DispatcherType.class));
      return filter;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @Lazy(false)
  static class OnWebFlux {
    OnWebFlux(Environment environment) {
      if (!EmbeddedProperties.of(environment).mounts().isEmpty()) {
        throw new CannotStart(
            "inorder.embedded.feed-path and admin-path need Spring MVC; with WebFlux, set inorder.ports instead");
      }
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint")
  static class OnActuator {
    @Bean
    InorderEndpoint inorderEndpoint(ObjectProvider<EmbeddedNode> node, Environment environment) {
      return new InorderEndpoint(node, environment);
    }
  }
}
