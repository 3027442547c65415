package dev.inorder.spring.embedded;

import dev.inorder.bundle.IsolatedNode;
import dev.inorder.nodeapi.NodeHost;
import dev.inorder.spring.internal.FlowResources;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/** Loads the node's classes on another core while Spring creates the application's beans. */
record NodeWarmUp() implements BeanFactoryPostProcessor {
  private static final String URL = "jdbc:postgresql://unused/unused";
  private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (Runtime.getRuntime().availableProcessors() > 1 && !HAS_RUN.getAndSet(true)) {
      Thread.ofPlatform()
          .name("inorder-warm-up")
          .daemon()
          .start(() -> run(beans.getBeanClassLoader()));
    }
  }

  private static void run(@Nullable ClassLoader loader) {
    try {
      var flows =
          FlowResources.find(
              new PathMatchingResourcePatternResolver(loader), FlowResources.DEFAULT_LOCATION);
      Map<String, Object> file =
          Map.of("name", "warm-up", "database", URL, "flows", NodeConfiguration.NO_FLOWS);
      IsolatedNode.warmUp(new NodeHost(file, flows, Optional.empty(), false, name -> false));
      // Reading the settings of a data source opens no connection.
      ConnectionRecipe.of(new SimpleDriverDataSource(new Driver(), URL));
    } catch (IOException | SQLException | RuntimeException e) {
      // The real start meets the same fault, and reports it.
      LogFactory.getLog(NodeWarmUp.class).debug("The warm-up of the node failed", e);
    }
  }
}
