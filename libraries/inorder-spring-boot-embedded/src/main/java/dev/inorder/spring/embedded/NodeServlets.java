package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode.CannotStart;
import dev.inorder.spring.embedded.EmbeddedProperties.Mount;
import jakarta.servlet.ServletContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Adds the node's paths to the application's server, or to its management server. */
final class NodeServlets implements ServletContextInitializer, SmartLifecycle {
  private final Map<Mount, NodeServlet> servlets = new LinkedHashMap<>();
  private volatile boolean isRunning;

  /** The node is looked up later, because servlets are created before the application's beans. */
  private NodeServlets(List<Mount> mounts, ObjectProvider<EmbeddedNode> node) {
    mounts.forEach(mount ->
        servlets.put(mount, new NodeServlet(mount, SingletonSupplier.of(node::getObject))));
  }

  @Override
  public void onStartup(ServletContext context) {
    servlets.forEach((mount, servlet) -> {
      var registration = context.addServlet("inorder-" + mount.name(), servlet);
      registration.setAsyncSupported(true);
      if (!registration.addMapping(mount.path() + "/*").isEmpty()) {
        throw new CannotStart(
            "inorder.embedded.%s-path is %s, which another servlet has"
                .formatted(mount.name(), mount.path()));
      }
      LogFactory.getLog(EmbeddedNode.class)
          .info(
              "Inorder's %s path is %s%s"
                  .formatted(mount.name(), context.getContextPath(), mount.path()));
    });
  }

  @Override
  public void start() {
    isRunning = true;
    servlets.values().forEach(NodeServlet::open);
  }

  /** The default phase stops before the server's graceful shutdown. */
  @Override
  public void stop() {
    isRunning = false;
    servlets.values().forEach(NodeServlet::close);
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  static NodeServlets ofApplication(Environment environment, ObjectProvider<EmbeddedNode> node) {
    var properties = EmbeddedProperties.of(environment);
    boolean hasOwnPort =
        ClassUtils.isPresent(
                "org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType",
                NodeServlets.class.getClassLoader())
            && ManagementPortType.get(environment) != ManagementPortType.SAME;
    if (hasOwnPort
        && properties.admin().isPresent()
        && ManagementPortType.get(environment) == ManagementPortType.DISABLED) {
      LogFactory.getLog(EmbeddedNode.class)
          .warn("inorder.embedded.admin-path is not served, because management.server.port is -1");
    }
    return new NodeServlets(
        hasOwnPort ? properties.feed().stream().toList() : properties.mounts(), node);
  }

  /** Spring Boot applies this only where management has a port of its own. */
  @ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnBean(EmbeddedNode.class)
  static class OnManagementPort {
    @Bean
    NodeServlets inorderAdminServlets(Environment environment, ObjectProvider<EmbeddedNode> node) {
      return new NodeServlets(EmbeddedProperties.of(environment).admin().stream().toList(), node);
    }
  }
}
